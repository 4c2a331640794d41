import { expect, test } from 'vitest';
import type { SurvivalPromise } from '../../model/product/survival-promise.ts';
import { at } from '../../model/scenario/schedule.ts';
import { one } from '../../model/scenario/target.ts';
import { refusalOf } from '../../run/preflight/check-scenario.ts';
import { reportInMemory, toyPromise } from '../../testing/simulated/search-in-memory.ts';
import { scenarioOfSchedule } from './explore.ts';
import { episodesOf } from './fewest-faults.ts';
import { type GeneratedSchedule, ScheduleGenerator } from './generate.ts';
import { isBlackout } from './moves.ts';
import { patternOf } from './sightings.ts';

/** The first schedules of a search of a correct cluster, each with the machines that its faults hit. */
async function first(count: number, promise: SurvivalPromise, seed: number) {
  const generator = new ScheduleGenerator(promise, seed);
  const all = [];
  for (let index = 0; index < count; index += 1) {
    const made = generator.next(index) as GeneratedSchedule;
    const scenario = scenarioOfSchedule(promise, made);
    expect(refusalOf(scenario)).toBeUndefined();
    const { history } = await reportInMemory(scenario, made.seed, { defect: 'none' });
    generator.learn(made, history);
    const hit = (at: number) =>
      history.events.of('injection').find((one) => one.index === at)?.machines ?? [];
    all.push(made.faults.map((fault, at) => ({ ...fault, machines: hit(at) })));
  }
  return all;
}

const injectionsOf = async (seed: number) =>
  (await first(3, toyPromise(), seed)).flat().map(({ injection }) => injection);

test('the same seed and the same runs give the same schedules, and another seed gives others', async () => {
  const given = await injectionsOf(1);
  expect(await injectionsOf(1)).toEqual(given);
  expect(await injectionsOf(2)).not.toEqual(given);
});

const mostMachinesIn = async (promise: SurvivalPromise) => {
  const episodes = (await first(8, promise, 1))
    .flatMap(episodesOf)
    .filter(({ length }) => length > 1);
  const single = episodes.filter((own) => own.every(({ machines }) => machines.length <= 1));
  return Math.max(...single.map((own) => new Set(own.flatMap(({ machines }) => machines)).size));
};

test('a second machine is hit in a recovery only if the topology should survive a blackout', async () => {
  const promise = toyPromise();
  expect(await mostMachinesIn(promise)).toBeGreaterThan(1);
  expect(
    await mostMachinesIn({ ...promise, moves: promise.moves.filter((one) => !isBlackout(one)) }),
  ).toBe(1);
});

test('a state that the dry run would refuse is no moment', async () => {
  const statesIn = async (promise: SurvivalPromise) =>
    (await first(8, promise, 1))
      .flat()
      .filter(({ injection: { event } }) => event && 'state' in event);
  const promise = toyPromise();
  const systems = promise.topology.systems.map((one) => ({
    ...one,
    states: { other: 'any' as const },
  }));
  expect(await statesIn(promise)).not.toEqual([]);
  expect(await statesIn({ ...promise, topology: { ...promise.topology, systems } })).toEqual([]);
});

test('without events, every move is tried before any is repeated', () => {
  const promise = toyPromise();
  const generator = new ScheduleGenerator(promise, 3);
  const moves = [0, 1, 2].flatMap((index) => generator.next(index)?.faults.map(({ move }) => move));
  expect(new Set(moves.slice(0, promise.moves.length)).size).toBe(promise.moves.length);
});

test('a first fault that is known to fail is not generated again', () => {
  const generator = new ScheduleGenerator(toyPromise(), 3);
  const retired: unknown[] = [];
  for (let made = generator.next(0); made !== undefined; made = generator.next(retired.length)) {
    expect(made.faults.filter(({ move }) => retired.includes(move))).toEqual([]);
    retired.push(made.faults[0]?.move);
    generator.retire(made.faults.slice(0, 1));
  }
  expect(retired).toHaveLength(toyPromise().moves.length);
});

test('a fault that fails a healthy cluster is not injected at a moment either', async () => {
  const promise = toyPromise();
  const generator = new ScheduleGenerator(promise, 1);
  const made = generator.next(0) as GeneratedSchedule;
  generator.learn(
    made,
    (await reportInMemory(scenarioOfSchedule(promise, made), 1, { defect: 'none' })).history,
  );
  const furtherKinds = () =>
    [1, 2, 3].flatMap((index) =>
      generator.next(index)?.faults.flatMap(({ move, moment }) => (moment ? move.kind : [])),
    );
  expect(furtherKinds()).toContain('power-cycle');
  for (const move of promise.moves.filter(({ kind }) => kind === 'power-cycle'))
    generator.retire([{ move, injection: at(0, move.fault(1), one()) }]);
  expect(new Set(furtherKinds())).toEqual(new Set(['kill']));
});

test.each([
  [
    '2026-03-01 10:00:01 0 [Note] WSREP: Shifting PRIMARY -> JOINER (TO: 812)',
    'WSREP: Shifting PRIMARY -> JOINER \\(TO',
  ],
  ['1:X 01 Mar 2026 10:00:01.120 # +sdown master db 10.0.0.2 6379', '\\+sdown master db'],
  ['cache is following main in term 7', 'is following.*in term'],
  [
    'ts=2026-03-01T10:00:01Z level=info msg="saved snapshot" index=7 caller=x.go:1 kind=full',
    'saved snapshot',
  ],
  [
    '{"level":"info","ts":"2026-03-01T10:00:01Z","caller":"raft.go:7","msg":"8e9e became leader at term 3"}',
    'became leader at term',
  ],
  ['login with password *** was accepted', 'login with password.*was accepted'],
  [
    '[ERROR] the lock file exists and seems to contain the id of a live process',
    'the lock file exists and seems to contain the id',
  ],
  ['10.0.0.2 1772359201', undefined],
])('the pattern for "%s" has only what stays the same', (line, pattern) => {
  expect(patternOf(line, new Set(['cache', 'main']))).toBe(pattern);
});
