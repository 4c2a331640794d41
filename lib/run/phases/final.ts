import { allAfterSettled } from '../../core/async/all-after-settled.ts';
import { isExcepted } from '../../core/cluster/health-check.ts';
import type { DownService, NodesOff } from '../../core/history/format/run-events.ts';
import type { EventOf } from '../../core/history/history.ts';
import { exceptionsOf } from '../../core/model/scenario.ts';
import { usersSystem } from '../../core/model/topology.ts';
import { enterPhase, type RunContext } from './context.ts';
import { type FinalOptions, readEveryNode } from './end/final-reads.ts';
import { loadWithNodesOff } from './end/nodes-off.ts';
import { repairSystems, restartEverything, startDownServices } from './end/restarts.ts';
import { downAfterLoad } from './end/watch.ts';
import type { FormedCluster } from './form.ts';
import { recordedAbsent } from './members.ts';
import { yieldCpus } from './provision.ts';
import type { Recovery } from './settle.ts';
import type { RunningLoad } from './steady.ts';

/** What the last event of a complete history records. */
export type FinalResults = Pick<EventOf<'end'>, 'down' | 'nodesOff' | 'watchedUntil'>;

/** The phase `final`: stops the load, reads every node, and checks that the load needs the nodes. */
export async function final(
  context: RunContext,
  formed: FormedCluster,
  load: RunningLoad,
  recovery: Recovery,
): Promise<FinalResults> {
  // Another revision may have other fence devices.
  const isRevised = context.scenario.schedule.some(({ fault }) => fault.kind === 'apply');
  const fencingGap = isRevised ? await formed.cluster.fencingGap?.() : undefined;
  const hostSyncs = formed.cluster.hostSyncs?.map((time) => context.timeline.at(time)) ?? [];
  const startedByOperator = [...formed.expectedServices.keys()]
    .filter(({ restartPolicy }) => restartPolicy?.neededOperator)
    .map(({ machine, name }) => `${machine}/${name}`);
  enterPhase(context, 'final', 'stopping the load', {
    down: [...recovery.down],
    unhealthy: [...recovery.unhealthy],
    ...recordedAbsent(formed.roster),
    ...(hostSyncs.length > 0 && { hostSyncs }),
    ...fencingGap,
    ...(startedByOperator.length > 0 && { startedByOperator }),
    ...ownCauses(context, formed, recovery),
  });
  for (const generator of load.generators) await generator.stop();
  await load.loadController.closeConnections();
  await formed.fencing?.restore();
  const isWhole = recovery.isHealthy && recovery.down.length === 0;
  if (!isWhole || recovery.unhealthy.length > 0) await formed.cluster.assertSupported?.();
  // The health of a user's deployment is still judged, and its own timeouts expire if it gets little CPU time.
  if (!formed.isUsersDeployment) await yieldCpus(formed.cluster);
  const readAgain = await readData(context, formed, load, recovery);
  const late = isWhole ? await downAfterLoad(context, formed, load) : [];
  const watchedUntil = context.timeline.now();
  const down = [...late, ...((await readAgain?.()) ?? [])];
  const nodesOff = recovery.isHealthy ? await checkLoadNeedsNodes(context, formed, load) : [];
  return {
    ...(recovery.isHealthy && { watchedUntil }),
    ...(down.length > 0 && { down: [...down] }),
    ...(nodesOff.length > 0 && { nodesOff: [...nodesOff] }),
  };
}

const BOOTING: readonly string[] = ['power-cycle', 'reboot', 'replace', 'disk-wipe'];

/** What in the run itself may explain why the cluster did not recover. The verdict quotes this note. */
function ownCauses(
  { scenario }: RunContext,
  { cluster: { bootNote }, fencing }: FormedCluster,
  { down, unhealthy }: Recovery,
): { readonly notes?: string[] } {
  if (down.length + unhealthy.length === 0) return {};
  const mayHaveBooted =
    fencing || scenario.schedule.some(({ fault }) => BOOTING.includes(fault.kind));
  const causes = [scenario.topology.revisions?.ambiguousLogin(), mayHaveBooted && bootNote];
  const note = causes.filter(Boolean).join('. Also, ');
  return note === '' ? {} : { notes: [note] };
}

/**
 * Reads every node. For a cluster that Blackstart has started, it resolves to the second pass: that restarts the
 * cluster, reads it again, and resolves to the services that did not come back.
 */
async function readData(
  context: RunContext,
  { cluster, systems, fencing, expectedServices, isUsersDeployment, data }: FormedCluster,
  { loadController: { loads }, observers }: RunningLoad,
  { isHealthy, down }: Recovery,
): Promise<(() => Promise<readonly DownService[]>) | undefined> {
  const hasData = systems.some(({ system }) => data.isIn(system.name));
  if (!hasData && loads.every(({ dataModel }) => dataModel.readAll === undefined)) return undefined;
  // If no service came back, the cluster gets no extra time on a busy host.
  const isHostBusy = down.length < expectedServices.size ? context.platform.isBusy : undefined;
  const options: FinalOptions = { ...context, systems, loads, data, isHostBusy, rebuilt: [] };
  // A service that may stay down is started only if it has data.
  const needed = [...expectedServices].filter(
    ([{ machine, name, system }]) =>
      !isExcepted(`${machine}/${name}`, exceptionsOf(context.scenario)) ||
      data.isIn(system) ||
      loads.some(({ workload }) => workload.system === system),
  );
  if (isUsersDeployment) await startDownServices(new Map(needed), options);
  if (!isHealthy) await repairSystems(options);
  await readEveryNode('live', options);
  await data.check('live');
  if (isUsersDeployment || cluster.borrowed) return undefined;
  return async () => {
    const stayedDown = await restartEverything(expectedServices, {
      ...options,
      observers,
      fencing,
    });
    await readEveryNode('restarted', options);
    await data.check('restarted');
    return stayedDown;
  };
}

/** The check kills the nodes of a user's systems, so it spares a cluster that the user still needs. */
async function checkLoadNeedsNodes(
  { scenario: { topology, workloads }, driver, clock, timeline, progress, signal }: RunContext,
  formed: FormedCluster,
  { loadController, observers }: RunningLoad,
): Promise<readonly NodesOff[]> {
  if (driver.isInteractive || formed.cluster.isKept) return [];
  if (!workloads.some(({ system }) => usersSystem(topology, system))) return [];
  formed.stopRecordingLogs();
  await allAfterSettled(observers.map(async (observer) => observer[Symbol.asyncDispose]()));
  return loadWithNodesOff({ topology, loadController, clock, timeline, progress, signal });
}
