import { allAfterSettled } from '../../core/async/all-after-settled.ts';
import { UndoStack } from '../../core/async/undo.ts';
import { createRoster, type Roster } from '../../model/cluster/roster.ts';
import { assertNoneExited } from '../../model/cluster/service-startup.ts';
import { phaseMarkersIn } from '../../model/product/recovery.ts';
import { type EventWatcher, eventWatcher } from '../../model/scenario/event-watcher.ts';
import type { Fencing } from '../../model/scenario/fencing.ts';
import { fileEventsIn } from '../../model/scenario/node-event.ts';
import type { Cluster, LogLine, WatchedFiles } from '../../model/scenario/platform.ts';
import { systemInRun } from '../../model/scenario/system.ts';
import { platformPlanOf } from '../../model/scenario/topology.ts';
import { capabilitiesFor } from './chaos/check-schedule.ts';
import type { RunContext } from './context.ts';
import { type Loads, loadsOf } from './load/loads.ts';
import { followingRoster } from './members.ts';

/** The machines of a run, with the systems and the workloads that belong on them. */
export interface ProvisionedCluster extends Loads {
  readonly cluster: Cluster;
  readonly fencing: Fencing | undefined;
  /** Set if its members can change. */
  readonly roster?: Roster | undefined;
  readonly events: EventWatcher;
  /** Heals the faults that are still active. */
  readonly undo: UndoStack;
  /** Whether the platform starts the services, and restarts them by the user's policy. */
  readonly isUsersDeployment: boolean;
  stopRecordingLogs(): void;
}

/** Creates the machines, and records their logs. `cleanUp` heals and removes them. */
export async function provision(
  context: RunContext,
  cleanUp: AsyncDisposableStack,
): Promise<ProvisionedCluster> {
  const { scenario, platform, run, clock, timeline, recorder, progress, signal } = context;
  const { topology, workloads } = scenario;
  const { onRestart, paths = [], needs = capabilitiesFor(scenario, context.faults) } = context;
  let recordsLogs = true;
  const events = eventWatcher(clock);
  const onLog = ({ happened, ...log }: LogLine): void => {
    if (!recordsLogs) return;
    events.onLog({ ...log, happened });
    const signs = phaseMarkersIn(log.line, paths);
    recorder.record({ t: timeline.now(), type: 'log', ...log, ...(signs.length > 0 && { signs }) });
  };
  const files = watchedFiles(context, events);
  const created = cleanUp.use(
    await platform.provision(topology, { run, progress, signal, onLog, onRestart, needs, files }),
  );
  const fencing = cleanUp.use(
    topology.systems
      .find((system) => system.fencing !== undefined)
      ?.fencing?.({ clock, timeline, recorder, progress, ...created }),
  );
  const roster = created.bringIn && createRoster(platformPlanOf(topology).heldBack);
  if (roster) for (const { follow } of topology.systems) follow?.(roster);
  const machines = (fencing ?? created).machines.map((one) =>
    roster ? followingRoster(one, roster) : one,
  );
  const systems = topology.systems.map((system) => systemInRun(system, machines));
  topology.revisions?.use(undefined);
  const undo = new UndoStack();
  cleanUp.defer(() => undo.unwind());
  return {
    ...loadsOf(workloads, systems, machines),
    cluster: { ...created, machines, revisions: topology.revisions },
    fencing,
    roster,
    events,
    undo,
    isUsersDeployment: platformPlanOf(topology).startsServices === true,
    stopRecordingLogs: () => {
      recordsLogs = false;
    },
  };
}

function watchedFiles(
  { scenario, driver, onFile }: RunContext,
  events: EventWatcher,
): WatchedFiles | undefined {
  const awaited = fileEventsIn({ ...scenario, schedule: driver.schedule ?? scenario.schedule });
  if (awaited.length === 0 && onFile === undefined) return undefined;
  return {
    written: awaited.flatMap((event) => ('written' in event ? event.written : [])),
    onFile: (change) => {
      events.onFile(change);
      onFile?.(change);
    },
  };
}

/** A cluster that is not being measured must not take CPU time from one that is. */
export async function yieldCpus({ hasNeighbours, machines }: Cluster): Promise<void> {
  if ((await hasNeighbours?.()) !== true) return;
  await allAfterSettled(machines.map(async (machine) => machine.giveWay?.(true)));
}

/** Ends the effect of `yieldCpus`. */
export async function reclaimCpus({ machines }: Cluster): Promise<void> {
  await allAfterSettled(machines.map(async (machine) => machine.giveWay?.(false)));
}

/** Throws if a service of a user's deployment has exited, which explains a timeout. */
export async function assertDeploymentRuns({
  cluster,
  isUsersDeployment,
}: ProvisionedCluster): Promise<void> {
  if (isUsersDeployment) await assertNoneExited(cluster.machines.flatMap((one) => one.services));
}
