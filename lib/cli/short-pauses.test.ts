import { execaSync } from 'execa';
import { expect, test } from 'vitest';
import config from '../../vitest.config.ts';

/**
 * The young generation briefly overflows while the old one is marked, so its minimum size counts.
 */
const KEEPS_MUCH = `const kept = [];
const sizes = Array.from({ length: 60 }, (_, round) => {
  kept[round % 20] = Array.from({ length: 5e4 }, (_, id) => ({ id }));
  return v8.getHeapSpaceStatistics().find((one) => one.space_name === 'new_space').space_size;
});
console.log(Math.min(...sizes.slice(25)))`;

/** The size of the young generation. A collection's pause grows with it. */
const youngMiB = (...flags: string[]) =>
  Number.parseInt(
    execaSync(process.execPath, [...flags, '-e', KEEPS_MUCH], { env: {}, extendEnv: false }).stdout,
    10,
  ) /
  2 ** 20;

test('the young generation stays small in a command and in a suite, although it grows by default', () => {
  const projects = config.test?.projects as { test: { name: string; execArgv: string[] } }[];
  const ofSuites = projects.find((one) => one.test.name === 'suites')?.test.execArgv ?? [];
  expect(youngMiB()).toBeGreaterThan(8);
  expect(youngMiB('--import', import.meta.resolve('./short-pauses.ts'))).toBeLessThanOrEqual(8);
  expect(youngMiB(...ofSuites)).toBeLessThanOrEqual(8);
});

const COLLECTS_AHEAD = `const { collectGarbageNow, useRealTimePriority, useShortGcPauses } = await import('${import.meta.resolve('../platforms/docker/host/real-time.ts')}');
async function collects() {
  const garbage = new WeakRef({});
  await new Promise(setImmediate);
  collectGarbageNow();
  return garbage.deref() === undefined;
}
const asLibrary = await collects();
useShortGcPauses();
const asCommand = await collects();
useRealTimePriority();
console.log(JSON.stringify({ asLibrary, asCommand, besideCluster: await collects() }));`;

test('only a command collects garbage in advance, and not while it measures', () => {
  const output = execaSync(process.execPath, ['--input-type=module', '-e', COLLECTS_AHEAD]).stdout;
  expect(JSON.parse(output)).toEqual({
    asLibrary: false,
    asCommand: true,
    besideCluster: false,
  });
});
