import { expect, test } from 'vitest';
import { runInMemory } from '../platforms/simulated/run-in-memory.ts';
import { type DriverOptions, driverFrom } from './released-drivers.ts';

function runWith(options: DriverOptions, start: 'sound' | 'stumbles') {
  const driver = driverFrom(options)?.({ run: 'memory', folder: 'reports', lacking: new Map() });
  if (driver === undefined) throw new Error('expected a driver');
  const watch = () => ({ record: () => undefined });
  return runInMemory({
    dials: { start },
    timing: { steadyWithinMs: 5_000, recoverWithinMs: 5_000 },
    sampler: (scenario) => ({ scenario, watch, driver }),
  });
}

test('`attend` gets even an unsteady cluster, under the released names', async () => {
  const seen: unknown[] = [];
  const attend: DriverOptions['attend'] =
    ({ folder }) =>
    async ({ steady, striking, loading }) =>
      seen.push(folder, steady.steady, striking.cluster.machines.length, loading.operators.length);
  await runWith({ attend }, 'stumbles');
  expect(seen).toEqual(['reports', false, 3, 1]);
});

test.for([
  ['sound', [3, 1]],
  ['stumbles', []],
] as const)('`inject` gets only a steady cluster (%s)', async ([start, expected]) => {
  const seen: number[] = [];
  const inject: DriverOptions['inject'] = async ({ cluster, operators }) =>
    seen.push(cluster.machines.length, operators.length);
  await runWith({ inject }, start);
  expect(seen).toEqual(expected);
});
