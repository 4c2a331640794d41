import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { createInterface } from 'node:readline';
import { expect, test } from 'vitest';
import { monotonicClock } from '../../core/async/clock.ts';
import { silent } from '../../core/async/progress.ts';
import { logIn } from './login.ts';

const CONFIG = { '/etc/ceph/ceph.conf': '[global]' };
const KEY = '[client.admin]\nkey = right';
const REFUSAL = { error: 'REFUSED', message: 'Permission denied' };

/** Logs in with these files, at a gateway whose monitors accept only one keyring. */
async function logInWith(texts: Readonly<Record<string, string>>, accepted = KEY): Promise<void> {
  await using server = createServer((socket) =>
    createInterface({ input: socket }).on('line', (line) =>
      socket.end(`${JSON.stringify(JSON.parse(line).keyring === accepted ? null : REFUSAL)}\n`),
    ),
  );
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const node = { machine: 'm1', id: 'm1', host: 'm1', address: '10.0.0.1', aliases: [], port: 0 };
  const files = {
    read: async (path: string) => [texts[path] ?? []].flat(),
    find: async (pattern: RegExp) => Object.keys(texts).filter((path) => pattern.test(path)),
  };
  let now = 0;
  const sleep = async (ms: number): Promise<void> => {
    now += ms;
  };
  const clock = { ...monotonicClock, now: () => now, sleep };
  await logIn(
    {
      members: { name: 'storage', nodes: [node], monitors: [node], files },
      gateway: { name: 'clients', ...(server.address() as AddressInfo) },
    },
    { clock, progress: silent, services: [], withinMs: 120_000 },
  );
}

test.for([
  ["expected Ceph's config at /etc/ceph/ceph.conf, found none on m1", {}],
  ["expected Ceph's keyring at /etc/ceph/ceph.client.admin.keyring, found none on m1", CONFIG],
  [
    'accept client.ops with /etc/ceph/keyring, but: Permission denied',
    { ...CONFIG, '/etc/ceph/keyring': '[client.ops]\nkey = wrong' },
  ],
] as const)('a failed login names its cause: %s', async ([message, texts]) => {
  await expect(logInWith(texts)).rejects.toMatchObject({
    code: 'LOGIN_REFUSED',
    message: expect.stringContaining(message),
  });
});

test('a cluster may have another name, or no cephx', async () => {
  const named = { '/etc/ceph/a.conf': '[global]', '/etc/ceph/a.client.admin.keyring': KEY };
  await expect(logInWith(named)).resolves.toBeUndefined();
  await expect(logInWith(CONFIG, '')).resolves.toBeUndefined();
});
