import { topologies } from '../../clusters/built-in/index.ts';
import { UsageError } from '../../core/errors/errors.ts';
import { originOf } from '../../core/schema/recipe.ts';
import { shellQuote } from '../../core/text/shell-quote.ts';
import { wantedVersion } from '../../faults/steps/upgrade.ts';
import { PREVIOUS } from '../../model/cluster/upgrade.ts';
import { describeVersion, versionIn } from '../../model/cluster/versions.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import type { Target } from '../../model/scenario/target.ts';
import type { Release, Topology } from '../../model/scenario/topology.ts';
import { knownVersion, versionOptions, versionsIn } from '../../model/scenario/versioned.ts';

/** Versions or `image:<name>`, by system. The key `''` is for the only product of a topology. */
export type VersionChoices = Readonly<Record<string, string>>;

/** The choices as options of `blackstart run`. */
export const versionFlags = (choices: VersionChoices = {}, prefix = '--'): readonly string[] =>
  Object.entries(choices).map(([system, version]) => {
    const { image } = versionOptions(version);
    return `${prefix}${image === undefined ? 'version' : 'image'} ${shellQuote(`${system && `${system}=`}${image ?? version}`)}`;
  });

/**
 * The scenario with its topology made again for these versions. Choices for systems that it lacks are ignored.
 *
 * @throws UsageError if a version is unknown, or does not fit the topology's options
 */
export function withVersions(scenario: Scenario, choices: VersionChoices = {}): Scenario {
  const { topology, name } = scenario;
  const products = versionsIn(topology);
  if (choices[''] !== undefined && products.length !== 1) {
    const systems = products.map(({ system }) => system);
    throw new UsageError(
      `${name}: expected a topology with one built-in product for the version ${choices['']}, found ${systems.join(', ') || 'none'}`,
      {
        hint:
          systems.length === 0
            ? 'Your deployment names its versions in its own files.'
            : `Name the system, as in ${systems[0]}=${choices['']}.`,
      },
    );
  }
  const chosen = products.flatMap(({ system, versions }) => {
    const wanted = choices[system] ?? choices[''];
    return wanted === undefined ? [] : [[system, knownVersion(versions, wanted)] as const];
  });
  if (chosen.length === 0) return scenario;
  const origin = originOf(topology);
  const recipe = 'word' in origin ? topologies.find(({ word }) => word === origin.word) : undefined;
  if (recipe === undefined || !('given' in origin)) {
    throw new UsageError(
      `${name}: its version cannot be changed, because its topology was built or modified in TypeScript`,
      {
        hint: 'Give the topology the option `version` there.',
      },
    );
  }
  const { image: _, versions, ...given }: { image?: string; versions?: object } = origin.given;
  const options =
    products.length === 1
      ? versionOptions(chosen[0]?.[1])
      : { versions: { ...versions, ...Object.fromEntries(chosen) } };
  return { ...scenario, topology: recipe.make({ ...given, ...options }) };
}

/** @throws UsageError if no scenario has a system that a choice names, because that choice would have no effect */
export function assertVersioned(
  scenarios: readonly Scenario[],
  choices: VersionChoices = {},
): void {
  const systems = new Set(
    scenarios.flatMap(({ topology }) => versionsIn(topology).map(({ system }) => system)),
  );
  const absent = Object.keys(choices).find((system) => system !== '' && !systems.has(system));
  if (absent === undefined) return;
  throw new UsageError(
    `expected the version of a system that the scenarios have (${[...systems].join(', ') || 'none'}), found '${absent}'`,
    {
      hint: 'docs/guides/versions.md lists the systems and their versions.',
    },
  );
}

/** The upgrades among a scenario's steps, except those that roll back. */
export const upgradesIn = ({
  setup = [],
  schedule,
}: Scenario): readonly { readonly version: string; readonly target: Target }[] =>
  [...setup.map(({ step, target }) => ({ fault: step, target })), ...schedule]
    .filter(({ fault }) => fault.kind === 'upgrade')
    .map(({ fault, target }) => ({ version: wantedVersion(fault.settings), target }))
    .filter(({ version }) => version !== PREVIOUS);

/**
 * Notes in the topology what its scenario upgrades to, so that those images are prepared.
 *
 * @throws UsageError unless exactly one targeted product has each version
 */
export function withUpgrades(scenario: Scenario): Scenario {
  const { topology } = scenario;
  const upgrades = upgradesIn(scenario).flatMap(({ version, target }) =>
    releaseFor(version, target, topology),
  );
  return upgrades.length === 0 ? scenario : { ...scenario, topology: { ...topology, upgrades } };
}

function releaseFor(
  wanted: string,
  { service, system }: Target,
  topology: Topology,
): readonly Release[] {
  const refuse = (message: string, hint: string): never => {
    throw new UsageError(`upgrade: ${message}`, { hint });
  };
  if (topology.platform?.refuseUpgrade !== undefined) {
    const refusal = topology.platform.refuseUpgrade({ version: wanted, service });
    return refusal === undefined ? [] : refuse(refusal.message, refusal.hint);
  }
  const releases = topology.machines
    .flatMap(({ services }) => services)
    .filter(
      (one) =>
        (service === undefined || one.name === service) &&
        (system === undefined || one.system === system),
    );
  const products = [...new Set(releases.flatMap(({ release }) => release?.versions ?? []))];
  const fitting = products.flatMap((versions) => {
    const version = versionIn(versions, wanted);
    return version === undefined ? [] : { versions, version };
  });
  const known = products.flatMap((versions) =>
    versions.known.map((version) => describeVersion(versions, version)),
  );
  if (fitting.length === 0)
    refuse(
      `expected a version of ${known.join(', ') || 'a built-in product'}; found '${wanted}'`,
      'docs/guides/versions.md lists the names of the versions.',
    );
  if (fitting.length > 1)
    refuse(
      `expected a target with a service, because ${wanted} fits several products`,
      'For example { all: true, service: mariadb }.',
    );
  return fitting;
}
