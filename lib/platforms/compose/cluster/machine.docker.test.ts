import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { setUpCompose } from '../../../cli/testing/compose-examples.ts';
import { packageFolder } from '../../../core/package-folder.ts';
import { temporaryFolder } from '../../../core/testing/temporary-folder.ts';
import { runScenario } from '../../../run/run-scenario.ts';
import { readScenario } from '../../../scenario/files/read-scenario.ts';

beforeAll(setUpCompose);

/** An older glibc stops a program whose preload needs a library or a version of a symbol that it lacks. */
const NEEDS_NO_GLIBC = 'test $(grep -acE "GLIBC_|lib(c|dl)[.]so" /skew/wrong-clock.so) = 0';

function skew(targets: string, at: string) {
  const folder = temporaryFolder({
    'skew.yaml': `
name: skew
title: Clocks jump
topology:
  compose:
    files: ['${join(packageFolder, 'fixtures', 'other-libcs', 'compose.yaml')}']
    systems: { cache: { protocol: memcached, nodes: [cache] } }
workloads: [cache: { on: cache, ratePerSecond: 20 }]
setup: [{ step: { exec: { command: '${NEEDS_NO_GLIBC}' } }, target: { named: [cache] } }]
schedule: [{ at: ${at}, fault: { clock-skew: { lasts: 3s, jumpMs: 1h } }, target: { named: [${targets}] } }]
expect: []
timing: { steadyMs: 500ms, stabilityMs: 2s }`,
  });
  return runScenario(readScenario(join(folder, 'skew.yaml')), { reports: join(folder, 'reports') });
}

test('a program with musl follows a clock skew, and still wakes up in time', async () => {
  const { events } = (await skew('musl, cache', '0s')).report.history;
  expect(events.of('end')[0]?.error).toBeUndefined();
  const proofs = [...events.of('injected'), ...events.of('healed')].flatMap((one) => one.proofs);
  expect(proofs.map(({ holds }) => holds)).toEqual([true, true, true, true]);
  const linesOf = (name: string) =>
    events.of('log').flatMap(({ service, line }) => (service === name ? line : []));
  expect(['musl', 'static'].map(linesOf)).toEqual([['jumped forward', 'jumped back'], []]);
  expect(events.of('phase').at(-1)?.down).toEqual([]);
});

test('a skew of a static program is refused long before it is due', async () => {
  await expect(skew('static', '1h')).rejects.toThrow(
    'expected a program in static/static that loads the library of this fault, found watch-clock',
  );
});
