import type { Layer } from '../../../configuration/read/layer.ts';
import { UsageError } from '../../../core/errors/errors.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import {
  chooseScenarios,
  importSuites,
  loadScenarios,
  ownSuites,
} from '../../../run/selection/suites.ts';
import { productNamed } from '../../../systems/index.ts';

/** The scenarios on which configuration changes are tested, by topology name. */
export type GateSets = Readonly<Record<string, readonly Scenario[]>>;

export interface GateScenariosOptions {
  readonly suites?: string;
  /** Run exactly the scenarios with these names. */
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
  const scenarios = await loadScenarios(suites);
  if (scenario !== undefined) return chooseScenarios(scenarios, scenario);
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
      hint: 'Write a scenario with these machines (see docs/scenarios.md), and select it with --scenario.',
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
