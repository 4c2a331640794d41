import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { products } from '../../clusters/built-in/index.ts';
import { UsageError } from '../../core/errors/errors.ts';
import { packageFolder } from '../../core/package-folder.ts';
import { originOf } from '../../core/schema/recipe.ts';
import { suggestion } from '../../core/text/suggest.ts';
import { between, cuttingPower, group, movesOnOneMachine } from '../../faults/moves.ts';
import type { Assertion } from '../../history/format/assertion.ts';
import { measures } from '../../judge/measures/index.ts';
import type { Product } from '../../model/product/product.ts';
import type { ProductPromise, SurvivalPromise } from '../../model/product/survival-promise.ts';
import type { Scenario, Timing } from '../../model/scenario/scenario.ts';
import { at } from '../../model/scenario/schedule.ts';
import { all } from '../../model/scenario/target.ts';
import { partsOf, type Topology } from '../../model/scenario/topology.ts';
import { refusalOf } from '../../run/preflight/check-scenario.ts';
import { namedScenarios } from '../../run/selection/from-arguments.ts';
import { loadScenarios } from '../../run/selection/suites.ts';
import { isFileReference } from '../../scenario/files/several-scenarios.ts';
import { RECOVER_WITHIN_MS } from './explore.ts';
import { targetOf } from './moves.ts';

/**
 * What to explore: a named topology, a scenario, or the scenarios of a file.
 *
 * @throws UsageError that lists the valid names
 */
export async function searchSubject(
  name: string,
  suites: string | undefined,
): Promise<SurvivalPromise> {
  if (productCalled(name) !== undefined) return promiseNamed(name);
  const isFile = isFileReference(name);
  const names = isFile ? [] : (await loadScenarios(suites)).map((one) => one.name);
  // A custom product is registered when its suite is loaded.
  if (productCalled(name) !== undefined) return promiseNamed(name);
  const [first, ...others] =
    isFile || names.includes(name) ? await namedScenarios([name], suites) : [];
  if (first !== undefined) return promiseFor(others.reduce(combined, first));
  throw new UsageError(
    `explore: expected a topology (${searchable().join(', ')}), a scenario or its file, found '${name}'; ${suggestion(name, [...searchable(), ...names])}`,
    {
      hint: 'With a scenario from blackstart list, its topology and workloads are used. docs/reference/investigation.md lists the faults for each topology.',
    },
  );
}

const productCalled = (word: string): Product | undefined =>
  products.find(({ topology }) => topology.recipe.word === word);

/** The topologies that can be explored by their name alone. */
export const searchable = (): readonly string[] =>
  products.flatMap(({ topology, promise, runsWithin }) =>
    (promise ?? runsWithin) === undefined ? [] : topology.recipe.word,
  );

/**
 * The guarantee of a named topology, with the workloads that test it.
 *
 * @throws UsageError if the name does not say which cluster and which load are meant
 */
export function promiseNamed(word: string): SurvivalPromise {
  const { name, promise, runsWithin, promiseLacks } = productCalled(word) ?? {};
  if (promise !== undefined) return promiseFor(promise.usual());
  if (runsWithin === undefined) {
    throw new UsageError(`explore: ${promiseLacks}`, {
      hint: `Name a scenario or its file instead. ${join(packageFolder, 'examples/etcd/etcd.ts')} shows a product with 'survives'.`,
    });
  }
  const whole = promiseNamed(runsWithin);
  return { ...whole, workloads: whole.workloads.filter(({ system }) => system === name) };
}

/** A scenario with the workloads, assertions and waivers of another one, if both form the same cluster. */
function combined(first: Scenario, other: Scenario): Scenario {
  const clusterOf = ({ topology, setup }: Scenario) => [originOf(topology), setup];
  if (!isDeepStrictEqual(clusterOf(first), clusterOf(other))) return first;
  const added = other.workloads.filter(({ name, system, vocabulary }) =>
    first.workloads.every(
      (one) => one.name !== name && (one.system !== system || one.vocabulary !== vocabulary),
    ),
  );
  return {
    ...first,
    workloads: [...first.workloads, ...added],
    expect: [...forAnySchedule(first), ...forAnySchedule(other)],
    waivers: [...(first.waivers ?? []), ...(other.waivers ?? [])],
    mayStayUnhealthy: [...(first.mayStayUnhealthy ?? []), ...(other.mayStayUnhealthy ?? [])],
  };
}

type Subject = Pick<Scenario, 'topology' | 'workloads'> & Partial<Scenario>;

/** Nothing is known about such a topology, except that it is meant to be highly available. */
const ANY_TOPOLOGY: Omit<ProductPromise, 'usual'> = {
  moves: [...movesOnOneMachine(between(2, 30)), cuttingPower(group(all()), between(2, 6))],
  atOnce: () => 1,
  without: [],
};

/**
 * The guarantee for the topology and workloads of a scenario. It keeps the scenario's setup, timing and waivers.
 *
 * @throws UsageError if no fault can be injected
 */
export function promiseFor(subject: Subject): SurvivalPromise {
  const { topology, workloads, setup } = subject;
  const origin = originOf(topology);
  const product =
    'word' in origin
      ? productCalled(origin.word)
      : products.find(({ name }) => name === topology.name);
  const { moves, without, hosts, atOnce = minorityOf, ...own } = product?.promise ?? ANY_TOPOLOGY;
  const machines = machinesWith(topology, hosts);
  const empty = { name: 'explore', title: '', topology, workloads, schedule: [], expect: [] };
  const isAccepted = (part: Partial<Scenario>): boolean =>
    refusalOf({ ...empty, ...part }) === undefined;
  const refusals = moves.map(({ aim, fault, lastsMs }) =>
    refusalOf({ ...empty, schedule: [at(0, fault(lastsMs[0]), targetOf(aim, machines[0] ?? ''))] }),
  );
  // A variant of a topology may lack a service or a role, and a platform may lack power switches.
  const possible = moves.filter((_, index) => refusals[index] === undefined);
  if (possible.length === 0) throw refusals[0];
  const waivers = distinct([...(subject.waivers ?? []), ...(own.waivers ?? [])]).filter((one) =>
    isAccepted({ waivers: [one] }),
  );
  const mayStayUnhealthy = distinct([
    ...(subject.mayStayUnhealthy ?? []),
    ...(own.mayStayUnhealthy ?? []),
  ]);
  const assertions = [...forAnySchedule(subject), ...(own.expect ?? [])];
  return {
    topology,
    workloads,
    ...(setup && { setup }),
    expect: loosest(assertions).filter((one) => isAccepted({ expect: [one] })),
    waivers,
    ...(mayStayUnhealthy.length > 0 && { mayStayUnhealthy }),
    timing: { ...own.timing, ...timingForAnySchedule(subject) },
    machines,
    atOnce: atOnce(machines.length),
    moves: possible,
    without,
  };
}

/** One of two machines is no minority, but the cluster must still recover when it is back. */
const minorityOf = (machines: number): number => Math.max(1, Math.ceil(machines / 2) - 1);

function machinesWith(topology: Topology, hosts: readonly string[] | undefined): readonly string[] {
  const nodes = topology.systems.flatMap(({ name }) => partsOf(topology, name)?.nodes ?? []);
  const present = topology.machines.filter(({ isAbsent, outOfBand }) => !isAbsent && !outOfBand);
  const withNodes = present.filter(({ name: machine, services }) =>
    services.some(({ name }) => hosts?.includes(name) ?? nodes.includes(`${machine}/${name}`)),
  );
  return (withNodes.length > 0 ? withNodes : present).map(({ name }) => name);
}

/** The guarantees of a data model that are no obligations, because not every system makes them. */
const GUARANTEES: readonly string[] = [
  'stale-reads',
  'flicker',
  'linearizability',
  'out-of-order',
  'transaction-anomalies',
  'duplicates',
  'misrouted',
];

/**
 * The assertions of a scenario that hold for any faults: the guarantees of its workloads, and the limits above 0 that
 * waive a part of an obligation. Its other limits are for its own faults.
 */
const forAnySchedule = ({ expect = [], workloads }: Subject): readonly Assertion[] =>
  expect.flatMap(({ blow, ...assertion }) => {
    const { kind, obligation, standsFor } =
      measures.find(({ name }) => name === assertion.measure) ?? {};
    if (assertion.rate !== undefined) return [];
    if (assertion.atMost > 0)
      return kind === 'safety' && (obligation ?? standsFor) !== undefined ? assertion : [];
    if (blow !== undefined || !GUARANTEES.includes(assertion.measure)) return [];
    return workloads
      .filter(({ name }) => name === (assertion.workload ?? name))
      .map(({ name }) => ({ ...assertion, workload: name }));
  });

/**
 * A scenario may wait only briefly for a recovery that it does not expect, and a search waits for each. Watching a
 * healthy cluster afterwards would take half of its time.
 */
function timingForAnySchedule({
  timing: { recoverWithinMs = 0, watchMs: _, ...timing } = {},
}: Subject): Partial<Timing> {
  return { ...timing, ...(recoverWithinMs > RECOVER_WITHIN_MS && { recoverWithinMs }) };
}

/** Of several limits on the same thing, the highest. */
const loosest = (assertions: readonly Assertion[]): readonly Assertion[] =>
  Map.groupBy(assertions, ({ measure, workload, system }) => [measure, workload, system].join())
    .values()
    .map((same) => same.reduce((one, other) => (other.atMost > one.atMost ? other : one)))
    .toArray();

const distinct = <T>(items: readonly T[]): readonly T[] => [
  ...new Map(items.map((item) => [JSON.stringify(item), item])).values(),
];
