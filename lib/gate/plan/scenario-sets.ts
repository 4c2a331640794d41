import { resolve } from 'node:path';
import { productNamed } from '../../clusters/built-in/index.ts';
import type { Layer } from '../../configuration/read/layer.ts';
import { tryCollecting } from '../../core/errors/collect-problems.ts';
import { UsageError } from '../../core/errors/errors.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { deploymentOf } from '../../platforms/index.ts';
import { namedScenarios } from '../../run/selection/from-arguments.ts';
import { importSuites, loadScenarios, ownSuites } from '../../run/selection/suites.ts';
import type { Arms, ArmsOptions } from '../diff/arms.ts';
import { armsOfScenarios } from '../diff/compare-files.ts';
import { differencesOf } from '../diff/differences.ts';
import { notJudged } from '../diff/summary.ts';

/** The scenarios on which configuration changes are tested, by topology name. */
export type GateSets = Readonly<Record<string, readonly Scenario[]>>;

export interface GateScenariosOptions {
  readonly suites?: string;
  /** Run exactly these scenarios: names, files or folders, as for `run`. */
  readonly scenario?: readonly string[];
  /** The name of a set. */
  readonly topology?: string;
  /** Further systems whose sets are run by default. */
  readonly systems?: readonly string[];
}

/**
 * The scenarios on which a candidate is tested. By default, these are the sets of the systems that
 * it has files for.
 */
export async function gateScenarios(
  candidate: Layer,
  { suites, scenario, topology, systems = [] }: GateScenariosOptions,
  today?: Layer,
): Promise<readonly Scenario[]> {
  if (scenario !== undefined) {
    const chosen = eachOnce(await namedScenarios(scenario, suites));
    assertNoDeployment(chosen);
    return chosen;
  }
  const scenarios = await loadScenarios(suites);
  const sets = await loadGateSets(suites);
  const names =
    topology === undefined
      ? new Set([...candidate.files.map(({ system }) => system), ...systems])
      : [topology];
  const layers = [...(today === undefined ? [] : [today]), candidate];
  return [...names].flatMap((name) =>
    matchingScenarios(name, gateSet(name, sets, scenarios), layers),
  );
}

/**
 * Drops the repetitions of a scenario, whose samples would count twice.
 *
 * @throws UsageError if two different scenarios have one name
 */
export function eachOnce(scenarios: readonly Scenario[]): readonly Scenario[] {
  return [...Map.groupBy(scenarios, ({ name }) => name)].flatMap(([name, same]) => {
    const sources = new Map(same.map(({ file }) => [file && resolve(file), file ?? 'the suites']));
    if (sources.size === 1) return same.slice(0, 1);
    throw new UsageError(
      `--scenario: expected unique names, found '${name}' in ${[...sources.values()].join(' and in ')}`,
      { hint: 'Rename one of them: the gate identifies a scenario by its name.' },
    );
  });
}

function assertNoDeployment(scenarios: readonly Scenario[]): void {
  const own = scenarios.find(({ topology }) => deploymentOf(topology) !== undefined);
  if (own === undefined) return;
  throw new UsageError(
    `--scenario: expected a topology to which the gate can apply files or versions, found your own project in ${own.file ?? own.name}`,
    { hint: 'To gate that project, give --candidate the folder with its blackstart.yaml.' },
  );
}

/**
 * A set may have clusters of several sizes. Returns its scenarios whose machines match the files.
 */
function matchingScenarios(
  name: string,
  set: readonly Scenario[],
  layers: readonly Layer[],
): readonly Scenario[] {
  const configurations = layers.map(
    ({ files }) =>
      new Map(files.filter(({ system }) => system === name).map((one) => [one.name, one.text])),
  );
  const fit = set.filter(
    ({ topology }) => productNamed(name)?.fits?.(topology, configurations) ?? true,
  );
  if (fit.length > 0) return fit;
  throw new UsageError(
    `gate: no scenario in the set ${name} has the machines that these files describe`,
    {
      hint: 'Write a scenario with these machines (see docs/guides/scenarios.md), and select it with --scenario.',
    },
  );
}

/** Loads the `gateSets` exports of the suite files in a folder. */
export async function loadGateSets(folder: string = ownSuites): Promise<GateSets> {
  const modules = await importSuites(folder);
  const sets = modules.map((exported) => (exported['gateSets'] ?? {}) as GateSets);
  return Object.assign({}, ...sets);
}

/** The set with this name. If there is none, every scenario on the topology with this name. */
export function gateSet(
  name: string,
  sets: GateSets,
  scenarios: readonly Scenario[],
): readonly Scenario[] {
  const chosen = sets[name] ?? scenarios.filter(({ topology }) => topology.name === name);
  if (chosen.length > 0) return chosen;
  const known = new Set([...Object.keys(sets), ...scenarios.map(({ topology }) => topology.name)]);
  throw new UsageError(
    `gate: expected a topology with scenarios (${[...known].toSorted().join(', ')}), found '${name}'`,
    {
      hint: 'Choose one with --topology, or name scenarios with --scenario; `blackstart list` shows them.',
    },
  );
}

/**
 * The given scenarios, plus each other set that exercises a change that they do not. For example,
 * only the control plane has a proxy for the database. Without a baseline folder no set is added,
 * because every host-specific line differs then.
 */
export function withExtraSets(
  scenarios: readonly Scenario[],
  sets: GateSets,
  both: ArmsOptions,
): readonly Scenario[] {
  if (both.baseline.kind !== 'folder') return scenarios;
  const systems = new Set(both.candidate.files.map(({ system }) => system));
  const countLeft = (all: readonly Arms[]): number =>
    notJudged(differencesOf(all, both)).filter(({ setting }) => setting !== undefined).length;
  const arms = [...armsOfScenarios(scenarios, both)];
  let left = countLeft(arms);
  for (const set of Object.values(sets)) {
    if (left === 0) break;
    const others = set
      .filter(({ name }) => !arms.some(({ scenario }) => scenario.name === name))
      .filter(({ topology }) => topology.systems.some(({ name }) => systems.has(name)));
    // Skip a set that cannot use these files.
    const wider = tryCollecting(() => armsOfScenarios(others, both));
    if (!('value' in wider) || others.length === 0) continue;
    const leftThen = countLeft([...arms, ...wider.value]);
    if (leftThen < left) arms.push(...wider.value);
    left = Math.min(left, leftThen);
  }
  return arms.map(({ scenario }) => scenario);
}
