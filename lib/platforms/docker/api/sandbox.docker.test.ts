import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { packageFolder } from '../../../core/package-folder.ts';
import { type Ready, setUp } from '../setup/set-up.ts';
import { labels } from './labels.ts';
import { thisProcess } from './owner.ts';
import { runInSandbox } from './sandbox.ts';

let ready: Ready;
beforeAll(async () => {
  const folder = join(packageFolder, 'images');
  ready = await setUp({ images: [], folder, env: process.env, progress: () => undefined });
});

const own = () =>
  ready.docker.listContainers({
    all: true,
    filters: { label: [`${labels.owner}=${thisProcess()}`] },
  });

test('a script has only the loopback interface, and its output and exit code come back', async () => {
  const script = 'echo /sys/class/net/*/ifindex | grep -c eth; echo wörds >&2; sleep 1000 & exit 3';
  expect(await runInSandbox(ready.docker, { tag: ready.base.tag, script })).toEqual({
    exitCode: 3,
    output: '0\nwörds\n',
  });
});

test('a script that hangs is stopped, and its labelled container without mounts is removed', async () => {
  const job = { tag: ready.base.tag, script: 'sleep 1000', limitSeconds: 5 };
  const running = runInSandbox(ready.docker, job);
  await expect
    .poll(own, { timeout: 60_000 })
    .toMatchObject([{ Mounts: [], HostConfig: { NetworkMode: 'none' } }]);
  expect(await running).toEqual({ notRun: 'it did not end within 5 s' });
  expect(await own()).toEqual([]);
});
