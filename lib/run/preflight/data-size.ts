import { UsageError } from '../../core/errors/errors.ts';
import { sum } from '../../core/lists.ts';
import { CANNOT_BE_FILLED } from '../../core/schema/preload.ts';
import { faultsAndSteps } from '../../faults/index.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { roomMiBOf } from '../../platforms/docker/disks/sizes.ts';
import type { DiskStoreMedium } from '../../platforms/docker/disks/store.ts';
import { wantsDisks } from '../../platforms/docker/docker-platform.ts';
import { memoryAvailableMiB, type Needs, needsOf } from '../../platforms/docker/setup/preflight.ts';
import { capabilitiesFor } from '../phases/chaos/check-schedule.ts';
import { machinesOf } from '../phases/chaos/plan-faults.ts';
import { operationsOf } from './run-size.ts';

export const SMALLER_DATA =
  'Lower `preloadMiB`, `mib` of the write steps, or the load of a long run.';

/** What a scenario needs of the host with its data, if the machines' disks are on this medium. */
export function needsWithData(scenario: Scenario, medium: DiskStoreMedium): Needs {
  const base = needsOf(scenario.topology);
  const copies = copiesIn(scenario);
  const stored = sum(copies, ({ diskMiB }) => diskMiB);
  const cached = sum(copies, ({ memoryMiB }) => memoryMiB);
  return {
    memoryMiB: base.memoryMiB + cached + (medium === 'memory' ? stored : 0),
    diskMiB: base.diskMiB + (medium === 'disk' ? stored : 0),
  };
}

/** For a dry run, which may be on another host than the run. */
export function memoryWarnings(scenario: Scenario, neededMiB: number): readonly string[] {
  if (neededMiB === needsOf(scenario.topology).memoryMiB || process.platform !== 'linux') return [];
  const available = memoryAvailableMiB() ?? neededMiB;
  if (neededMiB <= available) return [];
  return [
    `the data does not fit in the memory of this host: ${available} MiB available, ${neededMiB} MiB needed. ${SMALLER_DATA}`,
  ];
}

/** Rejects data that a system cannot take, or that does not fit on the disk of a machine. */
export function checkDataSize(scenario: Scenario): void {
  const { topology } = scenario;
  const unfillable = topology.systems.find(({ bulk, preloadMiB }) => preloadMiB && !bulk);
  if (unfillable !== undefined)
    throw new UsageError(`preloadMiB of ${unfillable.name}: ${CANNOT_BE_FILLED}`, {
      hint: 'Remove the setting.',
    });
  const own = topology.platform?.diskMiB;
  const available = own ?? roomMiBOf(topology);
  for (const [machine, copies] of Map.groupBy(copiesIn(scenario), (one) => one.machine)) {
    const needed = sum(copies, ({ diskMiB }) => diskMiB);
    if (needed <= available) continue;
    throw new UsageError(
      `the data does not fit on the disk of ${machine}: ${available} MiB available, ${needed} MiB needed with its logs`,
      {
        hint: own
          ? `${SMALLER_DATA} Or raise \`diskSize\`.`
          : `Lower \`mib\` of the write steps, or the load of a long run.${topology.platform?.hasThinDisks ? ' Or set `diskSize`.' : ''}`,
      },
    );
  }
}

/** Shards are not known before the start, so every node counts with all data of its system. */
function copiesIn(scenario: Scenario): readonly (Needs & { readonly machine: string })[] {
  const { topology, setup = [], schedule } = scenario;
  const steps = [...setup.map(({ step }) => step), ...schedule.map(({ fault }) => fault)];
  return topology.systems.flatMap(({ name, bulk, parts, preloadMiB = 0 }) => {
    if (bulk === undefined) return [];
    const writes = steps.filter(
      ({ kind, settings }) => kind === 'write' && settings['on'] === name,
    );
    const mib =
      preloadMiB +
      sum(writes, ({ settings }) => Number(settings['mib'])) +
      loadMiBOn(name, scenario);
    return machinesOf(topology, name)
      .filter((machine) => parts?.nodes.some((node) => node.startsWith(`${machine}/`)) ?? true)
      .filter((machine) => bulk.shardOf?.(machine) !== null)
      .map((machine) => ({
        machine,
        diskMiB: Math.ceil(mib * bulk.cost.disk),
        memoryMiB: Math.ceil(mib * bulk.cost.memory),
      }));
  });
}

/** The record of one element of a set, with its key. */
const ELEMENT_BYTES = 64;

/** What the sets on a system grow to. Only the disks for faults have a size, which such a load can exceed. */
function loadMiBOn(system: string, scenario: Scenario): number {
  const sets = scenario.workloads.filter(
    (one) => one.system === system && one.vocabulary === 'set',
  );
  const mib = Math.floor(sum(sets, (one) => operationsOf(one, scenario) * ELEMENT_BYTES) / 2 ** 20);
  return mib > 0 && wantsDisks(capabilitiesFor(scenario, faultsAndSteps)) ? mib : 0;
}
