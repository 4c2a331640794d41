import { mkdtempSync, readdirSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { virtualClock } from '../../../platforms/simulated/virtual-clock.ts';
import {
  type Cost,
  type Simulation,
  simulatedPlan,
  simulatedRuns,
} from '../testing/simulated-gate.ts';
import { baselineStore } from './baseline-store.ts';
import { reusingBaseline } from './reuse-baseline.ts';
import { runGate } from './run-gate.ts';

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'blackstart-test-'));
  return () => rmSync(folder, { recursive: true });
});

/** A gate of one failover, and how many samples of its baseline are from an earlier gate. */
async function gate(
  both: Partial<Cost> = {},
  candidate: Partial<Cost> = {},
  room: Simulation['room'] = 'for one',
) {
  const costs = ({ arm }: { arm: string }) => ({
    rtoMs: 6_000,
    setUp: 'same',
    ...both,
    ...(arm === 'candidate' && candidate),
  });
  const simulation = { room, scenarios: { a: [{ limitMs: 20_000, costs }] } };
  const clock = virtualClock();
  const plan = simulatedPlan(simulation);
  const run = reusingBaseline(simulatedRuns(simulation, clock), baselineStore(folder), plan.margin);
  const { judgement, trials } = await clock.run(() => runGate({ plan, clock, run }));
  const reused = trials.flatMap(({ samples }) => samples).filter(({ isReused }) => isReused);
  return { ...judgement, reused: reused.length, tookMs: clock.now() };
}

test('a second gate reuses the baseline after two new samples, is faster, and reports the reuse', async () => {
  const [first, second] = [await gate(), await gate()];
  expect([first.reused, second.reused, second.kind]).toEqual([0, 4, 'pass']);
  expect(second.tookMs).toBeLessThan(first.tookMs - 30_000);
  expect(second.because).toContain('4 samples of the baseline are from an earlier gate');
});

test('a slower candidate still fails', async () => {
  await gate();
  expect(await gate({}, { rtoMs: 12_000 })).toMatchObject({ kind: 'fail', reused: 4 });
});

test.each<[string, Partial<Cost>]>([
  ['the baseline has become faster', { rtoMs: 5_000 }],
  ['the baseline has become slower', { rtoMs: 7_000 }],
  ['its files, images or host differ', { setUp: 'other' }],
])('nothing is reused if %s', async (_, changed) => {
  await gate();
  expect(await gate(changed)).toMatchObject({ kind: 'pass', reused: 0 });
});

test('nothing is reused side by side', async () => {
  await gate();
  expect((await gate({}, {}, 'for two')).reused).toBe(0);
});

test('a baseline that lost a write deletes its stored samples', async () => {
  await gate();
  await gate({ lost: 1 });
  expect(readdirSync(folder)).toEqual([]);
});

test.each<[string, (path: string) => void]>([
  ['older than a week', (path) => utimesSync(path, 0, 0)],
  ['damaged', (path) => writeFileSync(path, 'abc\n[{"pair":')],
])('a file that is %s is ignored', async (_, spoil) => {
  await gate();
  spoil(join(folder, 'same.jsonl'));
  expect(await gate()).toMatchObject({ kind: 'pass', reused: 0 });
});
