import { expect } from 'vitest';
import { after, chaos, edge, galera, together } from '../../lib/index.ts';
import { edgeDatabase, smokeEdge, virtualIp } from '../smoke/scenarios.ts';
import { lostAnElection } from '../support/redis-elections.ts';
import { passes, test } from '../support/scenario-test.ts';
import {
  cephNewest,
  galeraNewest,
  pacemakerNewest,
  rabbitmqNewest,
  rabbitmqStreamKill,
  redisNewest,
  valkeyNewest,
} from './newest.ts';

/** Not a built-in scenario, because no scenario file can describe its topology. */
const edgeNewest = chaos('edge-newest', {
  ...smokeEdge,
  topology: together(
    { name: 'load-balancer', machine: 'edge' },
    galera({ version: '11.8', clustercheck: 'yes', through: virtualIp }),
    after(['galera'], edge({ version: '3.0', preempt: false, overlays: [edgeDatabase] })),
  ),
});

for (const [product, version, expected] of [
  ['MariaDB', '11.8', passes(galeraNewest)],
  ['RabbitMQ', '4.2', passes(rabbitmqNewest)],
  ['Redis', '8', passes(redisNewest, { or: lostAnElection })],
  ['Valkey', '9', passes(valkeyNewest, { or: lostAnElection })],
  ['HAProxy', '3.0', passes(edgeNewest)],
  ['Ceph', '18', passes(cephNewest)],
  ['Pacemaker', '3.0', passes(pacemakerNewest)],
] as const)
  test(`${product} ${version} passes the smoke scenario`, expected, ({ history }) =>
    expect(history.header.versions[`version of ${product}`]).toMatch(new RegExp(`^${version}\\.`)),
  );

test('a stream keeps its messages when a node is killed', passes(rabbitmqStreamKill));
