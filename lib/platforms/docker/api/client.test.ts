import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, onTestFinished, test, vi } from 'vitest';
import { connectDocker } from './client.ts';

test.for(['info', 'listNetworks'] as const)(
  'no answer to %s is an error after a minute',
  async (query) => {
    const server = createServer().listen(0, '127.0.0.1');
    await once(server, 'listening');
    onTestFinished(() => {
      vi.useRealTimers();
      vi.unstubAllEnvs();
      server.close().closeAllConnections();
    });
    for (const name of ['DOCKER_HOST', 'TESTCONTAINERS_RYUK_DISABLED']) vi.stubEnv(name, undefined);
    const host = `tcp://127.0.0.1:${(server.address() as AddressInfo).port}`;
    const docker = connectDocker({
      source: 'the test',
      host,
      certificates: undefined,
      explicit: true,
    });
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    const answer = docker[query]();
    await once(server, 'request');
    vi.advanceTimersByTime(60_000);
    await expect(answer).rejects.toThrow('timed out after 60 s waiting for Docker');
  },
);
