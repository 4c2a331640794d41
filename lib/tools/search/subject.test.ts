import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { products } from '../../clusters/built-in/index.ts';
import type { SurvivalPromise } from '../../model/product/survival-promise.ts';
import { refusalOf } from '../../run/preflight/check-scenario.ts';
import { loadScenarios } from '../../run/selection/suites.ts';
import { documentOf } from '../../scenario/files/document-of.ts';
import { toyPromise } from '../../testing/simulated/search-in-memory.ts';
import { scenarioOfSchedule } from './explore.ts';
import { ScheduleGenerator } from './generate.ts';
import { describeMove } from './moves.ts';
import { promiseFor, promiseNamed, searchable, searchSubject } from './subject.ts';

/** Schedules that together have every first fault. */
function scenariosOf(promise: SurvivalPromise) {
  const generator = new ScheduleGenerator(promise, 1);
  return Array.from({ length: Math.ceil(promise.moves.length / 3) }, (_, index) =>
    generator.next(index),
  ).flatMap((made) => (made === undefined ? [] : scenarioOfSchedule(promise, made)));
}

test('every built-in topology can be explored by its name', () => {
  const words = products.map(({ topology }) => topology.recipe.word);
  expect(words.filter((word) => !searchable().includes(word))).toEqual(['compose', 'ansible']);
});

test.each(searchable())(
  '%s: no move is lost, and every schedule is valid and can be saved',
  (name) => {
    const promise = promiseNamed(name);
    const own = products.find(({ topology }) => topology.recipe.word === name)?.promise;
    if (own !== undefined) expect(promise.moves).toEqual(own.moves);
    expect(promise.workloads).not.toEqual([]);
    for (const scenario of scenariosOf(promise)) {
      expect(refusalOf(scenario)).toBeUndefined();
      expect(documentOf(scenario)).not.toHaveProperty('because');
    }
  },
);

test('every variant of a topology in the suites can be explored, and no fault hits a client', async () => {
  const variants = Map.groupBy(await loadScenarios(undefined), ({ topology }) =>
    [topology.name, ...topology.machines.map(({ name }) => name)].join(),
  );
  for (const [scenario] of variants.values()) {
    if (scenario === undefined) continue;
    const promise = promiseFor(scenario);
    expect(
      promise.machines.filter((name) =>
        /client|caller|receiver|guest|outside|deployer|switch/.test(name),
      ),
    ).toEqual([]);
    expect([
      scenario.name,
      ...scenariosOf(promise).flatMap((one) => refusalOf(one)?.message ?? []),
    ]).toEqual([scenario.name]);
  }
});

test('a topology of which nothing is known gets faults on its nodes, and blackouts', () => {
  const { topology, workloads } = toyPromise();
  const promise = promiseFor({ topology, workloads });
  expect(promise.machines).toEqual(['toy-1', 'toy-2', 'toy-3']);
  expect(promise.moves.map(describeMove)).toContain('power-cycle on all machines');
  expect(promise.expect).toEqual([]);
});

test('the waivers of a file, its setup and its assertions on data hold in a search, and its time limits do not', async () => {
  const file = join(mkdtempSync(join(tmpdir(), 'explore-')), 'own.yaml');
  writeFileSync(
    file,
    `topology: galera
setup: [{ step: { exec: { command: 'true' } }, target: { machine: 1 } }]
schedule: [{ at: 1s, fault: { kill: { downFor: 1s } }, target: one }]
scenarios:
  - { name: a, title: A, workloads: [set], expect: [nothing-lost, no-stale-reads, { measure: rto.all, atMost: 1s }] }
  - name: b
    title: B
    workloads: [set, bank]
    expect: [{ measure: rpo, atMost: 2s, ofFault: 1 }]
    waivers: [{ measure: two-primaries, reason: Known. }]
`,
  );
  const { workloads, setup, waivers, expect: assertions } = await searchSubject(file, undefined);
  expect(workloads.map(({ name }) => name)).toEqual(['set', 'bank']);
  expect(setup).toHaveLength(1);
  expect(waivers).toEqual([{ measure: 'two-primaries', reason: 'Known.' }]);
  expect(assertions).toEqual([
    { measure: 'stale-reads', atMost: 0, workload: 'set' },
    { measure: 'rpo', atMost: 2_000 },
    { measure: 'two-primaries', atMost: 0 },
  ]);
});
