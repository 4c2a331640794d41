import { once } from 'node:events';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../../../core/testing/temporary-folder.ts';
import { runInProcess } from '../../testing/run-in-process.ts';

test('a dry run of several scenarios asks Docker about the host only once', async () => {
  const cwd = temporaryFolder();
  const socket = join(cwd, 'docker.sock');
  let requests = 0;
  await using docker = createServer((_, response) => {
    requests += 1;
    response.writeHead(500).end();
  });
  await once(docker.listen(socket), 'listening');
  const { stdout } = await runInProcess(
    ['run', '--dry-run', 'ledger-power-cut', 'ledger-flushed-power-cut'],
    { cwd, env: { DOCKER_HOST: `unix://${socket}` } },
  );
  expect(stdout.match(/no Docker Engine answers/g)?.length).toBeGreaterThan(1);
  expect(requests).toBe(1);
});
