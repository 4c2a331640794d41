import type { Layer } from '../configuration/layer.ts';
import { UsageError } from '../core/errors.ts';
import type { Scenario } from '../core/scenario.ts';
import { chooseScenarios, importSuites, loadScenarios, ownSuites } from '../harness/scenarios.ts';
import { productNamed } from '../systems/index.ts';

/** Scenarios that a change of one topology's configuration is held against, by its name. */
export type GateSets = Readonly<Record<string, readonly Scenario[]>>;

export interface GateScenariosOptions {
  readonly suites?: string;
  /** Names of scenarios: these and no others. */
  readonly scenario?: readonly string[];
  /** The name of a set. */
  readonly topology?: string;
}

/** The scenarios on which a candidate is compared; those of the systems that it changes if none are named. */
export async function gateScenarios(
  candidate: Layer,
  { suites, scenario, topology }: GateScenariosOptions,
  today?: Layer,
): Promise<readonly Scenario[]> {
  const scenarios = await loadScenarios(suites);
  if (scenario !== undefined) return chooseScenarios(scenarios, scenario);
  const sets = await loadGateSets(suites);
  const names =
    topology === undefined ? new Set(candidate.files.map(({ system }) => system)) : [topology];
  const layers = [...(today === undefined ? [] : [today]), candidate];
  return [...names].flatMap((name) => fitting(name, gateSet(name, sets, scenarios), layers));
}

/** Of a set with clusters of several sizes, the scenarios with the machines that the files speak of. */
function fitting(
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
    `gate: no scenario of the set ${name} has the machines that these files speak of`,
    {
      hint: 'Write one that has them, and name it with --scenario: docs/scenarios.md.',
    },
  );
}

/** What the files of a folder export as `gateSets`. */
export async function loadGateSets(folder: string = ownSuites): Promise<GateSets> {
  const modules = await importSuites(folder);
  const sets = modules.map((exported) => (exported['gateSets'] ?? {}) as GateSets);
  return Object.assign({}, ...sets);
}

/** One set; without one of that name, every scenario on that topology. */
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
