import { join } from 'node:path';
import { expect, test } from 'vitest';
import { packageFolder } from '../../core/package-folder.ts';
import { ceph } from '../../systems/ceph/topology.ts';
import { controlPlane } from '../../systems/control-plane/topology.ts';
import { edge } from '../../systems/edge/topology.ts';
import { galera } from '../../systems/galera/topology.ts';
import { memcached } from '../../systems/memcached/topology.ts';
import { rabbitmq } from '../../systems/rabbitmq/topology.ts';
import { redisSentinel } from '../../systems/redis/topology.ts';
import { composeFile } from './standalone-file.ts';

test('docker-compose.chaos.yml matches the definitions of the systems', async () => {
  await expect(
    composeFile([
      galera(),
      redisSentinel(),
      edge(),
      rabbitmq(),
      ceph(),
      rabbitmq({ version: '4' }),
      memcached(),
      controlPlane(),
    ]),
  ).toMatchFileSnapshot(join(packageFolder, 'docker-compose.chaos.yml'));
});
