import { expect, test } from 'vitest';
import { fixtureFolder } from '../../../core/package-folder.ts';
import { runInProcess } from '../../testing/run-in-process.ts';

async function refusal(args: readonly string[]): Promise<string> {
  const env = { DOCKER_HOST: 'unix:///nonexistent/docker.sock' };
  const { status, stderr } = await runInProcess(args, { env });
  expect(status).toBe(64);
  expect(stderr.length).toBeLessThan(500);
  return stderr;
}

test.each([
  ['run', []],
  ['list', []],
  ['sweep', []],
  ['explore', []],
  ['scenario', ['export']],
  ['gate', ['--candidate', fixtureFolder('galera'), '--scenario']],
])('%s suggests the closest scenario name', async (command, args) => {
  const output = await refusal([command, ...args, 'galera-kil']);
  expect(output).toContain("found 'galera-kil'");
  expect(output).toContain("did you mean 'galera-kill'?");
});

test.each([
  ['GALERA_KILL', /did you mean 'galera-kill'\?/],
  ['losses-memcached', /did you mean 'memcached-losses'\?/],
  ['galera', /similar names: (galera-[\w-]+, ){4}galera-[\w-]+ and \d+ more\n/],
  ['redis-explodes', /similar names: redis-/],
  ['zzz', /known names: .* and \d+ more\n.*`blackstart list` shows the scenarios/],
])('the hint for %s is short', async (name, hint) => {
  expect(await refusal(['run', name])).toMatch(hint);
});
