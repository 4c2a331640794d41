import { UsageError } from '../../core/errors/errors.ts';
import type { System } from '../../model/scenario/system.ts';
import type { Topology } from '../../model/scenario/topology.ts';
import { type Named, nameOf } from '../../scenario/files/syntax/named.ts';
import { workloads } from '../../workloads/index.ts';

/** The default workloads in order of preference. Those that can detect data loss come first. */
const DEFAULT_WORKLOADS = [
  'set',
  'queue',
  'objects',
  'cache',
  'projects',
  'requests',
  'rpc',
  'servers',
  'volumes',
  'ports',
  'images',
  'guests',
  'backups',
  'alerts',
  'leases',
  'register',
  'list-append',
  'bank',
];

/**
 * One workload for each system of a topology, in scenario file syntax. Several workloads divide
 * their default rates by their number, because they share the CPUs.
 */
export function defaultLoad({ name, systems }: Topology): readonly [Named, ...Named[]] {
  const loads = systems.flatMap((system) => loadFor(system) ?? []);
  const taken = new Set<string>();
  const [first, ...more] = loads.map(({ word, system, options, made }) => {
    const own = taken.has(made.name) ? { name: system } : {};
    taken.add(made.name);
    const rate =
      loads.length === 1 ? {} : { ratePerSecond: shareOf(made.ratePerSecond, loads.length) };
    return nameOf(word, { ...options, ...own, ...rate });
  });
  if (first !== undefined) return [first, ...more];
  throw new UsageError(`${name}: there is no default workload for this topology`, {
    hint: 'Start another topology; docs/reference/scenario-settings.md lists them.',
  });
}

/** One workload's share of a rate. It is a whole number, unless the rate is already below 1/s. */
const shareOf = (ratePerSecond: number, loads: number): number =>
  Math.min(ratePerSecond, Math.ceil(ratePerSecond / loads));

function loadFor({ name, dataModels }: System) {
  const usual = DEFAULT_WORKLOADS.flatMap((word) =>
    workloads.filter((recipe) => recipe.word === word),
  ).map((recipe) => ({ word: recipe.word, made: recipe.make({}) }));
  const own = usual.find(({ made }) => made.system === name);
  const other = usual.find(({ made }) => dataModels[made.vocabulary] !== undefined);
  const found = own ?? other;
  if (found === undefined) return undefined;
  const usualLoad = dataModels[found.made.vocabulary]?.usualLoad;
  const options = { ...(own === undefined && { on: name }), ...usualLoad };
  return { ...found, made: { ...found.made, ...usualLoad }, system: name, options };
}
