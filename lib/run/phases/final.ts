import { allAfterSettled } from '../../core/async/all-after-settled.ts';
import type { Clock } from '../../core/async/clock.ts';
import type { Progress } from '../../core/async/progress.ts';
import type { DownService, NodesOff } from '../../history/format/run-events.ts';
import type { EventOf, HistoryEvent } from '../../history/history.ts';
import type { Timeline } from '../../history/timeline.ts';
import { isExcepted } from '../../model/cluster/health-check.ts';
import type { Machine } from '../../model/cluster/machine.ts';
import { exceptionsOf } from '../../model/scenario/scenario.ts';
import { partsOf, type Topology } from '../../model/scenario/topology.ts';
import { isCached } from '../../model/scenario/workload.ts';
import { enterPhase, type RunContext } from './context.ts';
import { type FinalOptions, readEveryNode } from './end/final-reads.ts';
import { lacksOnlyRejected } from './end/rejected.ts';
import { repairSystems, restartEverything, startDownServices } from './end/restarts.ts';
import { downAfterLoad } from './end/watch.ts';
import type { FormedCluster } from './form.ts';
import type { LoadController } from './load/controller.ts';
import { startLoadGenerator } from './load/generator.ts';
import type { Load } from './load/loads.ts';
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
  const late =
    isWhole || lacksOnlyRejected(recovery) ? await downAfterLoad(context, formed, load) : [];
  const watchedUntil = context.timeline.now();
  // A system cannot be formed again without its rejected node.
  const canRestart = [...recovery.down, ...late].every(({ rejectedBy }) => !rejectedBy);
  const down = [...late, ...((canRestart ? await readAgain?.() : undefined) ?? [])];
  const nodesOff = recovery.isHealthy ? await checkLoadNeedsNodes(context, formed, load) : [];
  return {
    ...(recovery.isHealthy && { watchedUntil }),
    ...(down.length > 0 && { down: [...down] }),
    ...(nodesOff.length > 0 && { nodesOff: [...nodesOff] }),
  };
}

const BOOTING: readonly string[] = ['power-cycle', 'reboot', 'replace', 'disk-wipe', 'file-damage'];

/** What in the run itself may explain why the cluster did not recover. */
function ownCauses(
  { scenario }: RunContext,
  { cluster: { bootNote }, fencing }: FormedCluster,
  { down, unhealthy }: Recovery,
): { readonly notes?: string[]; readonly ambiguousLogin?: string } {
  if (down.length + unhealthy.length === 0) return {};
  const mayHaveBooted =
    fencing || scenario.schedule.some(({ fault }) => BOOTING.includes(fault.kind));
  const ambiguousLogin = scenario.topology.revisions?.ambiguousLogin();
  return {
    ...(mayHaveBooted && bootNote && { notes: [bootNote] }),
    ...(ambiguousLogin && { ambiguousLogin }),
  };
}

/**
 * Reads every node. For a cluster that Blackstart has started, it resolves to the second pass: that restarts the
 * cluster, reads it again, and resolves to the services that did not come back.
 */
async function readData(
  context: RunContext,
  formed: FormedCluster,
  { loadController: { loads }, observers }: RunningLoad,
  recovery: Recovery,
): Promise<(() => Promise<readonly DownService[]>) | undefined> {
  const { cluster, systems, fencing, expectedServices, isUsersDeployment, data } = formed;
  const { isHealthy, down } = recovery;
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
  // A rejected node is left as it is. An operator's start could bring its damage into the cluster.
  if (!lacksOnlyRejected(recovery)) {
    if (isUsersDeployment) await startDownServices(new Map(needed), options);
    if (!isHealthy) await repairSystems(options);
  }
  await readEveryNode('live', options);
  await data.check('live');
  if (isUsersDeployment || cluster.borrowed) return undefined;
  return async () => {
    const stayedDown = await restartEverything(expectedServices, {
      ...options,
      observers,
      fencing,
      formed,
    });
    await readEveryNode('restarted', options);
    await data.check('restarted');
    return stayedDown;
  };
}

/**
 * Runs `loadWithNodesOff`. That kills the nodes, so it is skipped if the user
 * still needs the cluster.
 */
async function checkLoadNeedsNodes(
  { scenario: { topology, workloads }, driver, clock, timeline, progress, signal }: RunContext,
  formed: FormedCluster,
  { loadController, observers }: RunningLoad,
): Promise<readonly NodesOff[]> {
  if (driver.isInteractive || formed.cluster.isKept || formed.cluster.borrowed) return [];
  if (!workloads.some(({ system }) => partsOf(topology, system))) return [];
  formed.stopRecordingLogs();
  await allAfterSettled(observers.map(async (observer) => observer[Symbol.asyncDispose]()));
  return loadWithNodesOff({
    topology,
    machines: formed.cluster.machines,
    loadController,
    clock,
    timeline,
    progress,
    signal,
  });
}

interface NodesOffOptions {
  readonly topology: Topology;
  readonly machines: readonly Machine[];
  readonly loadController: LoadController;
  readonly clock: Clock;
  readonly timeline: Timeline;
  readonly progress: Progress;
  readonly signal?: AbortSignal | undefined;
}

const SERVED_WITHIN_MS = 5_000;
const OFF_FOR_MS = 1_500;
const POLL_MS = 50;

/**
 * Checks that the load of each system depends on its nodes: resumes it, kills the nodes alone,
 * and counts what still succeeds. The nodes stay down. The operations are not recorded, because the
 * final reads are over. A workload that is not served before the kill has no result.
 * If a node still runs after the kill, no workload has one.
 */
async function loadWithNodesOff(options: NodesOffOptions): Promise<readonly NodesOff[]> {
  const { topology, machines, loadController, clock, progress, signal } = options;
  const nodesOf = ({ workload }: Load) => {
    const { nodes = [] } = partsOf(topology, workload.system) ?? {};
    return machines
      .flatMap(({ services }) => services)
      .filter(({ machine, name }) => nodes.includes(`${machine}/${name}`));
  };
  const loads = loadController.loads.filter((load) => nodesOf(load).length > 0);
  progress('after the test: killing the nodes, to check that the load depends on them');
  await using running = new AsyncDisposableStack();
  const probes = await allAfterSettled(
    loads.map(async (load) => {
      const { name } = load.workload;
      await loadController.end(name);
      const succeeded: number[] = [];
      const cached = new Set<number>();
      const record = (event: HistoryEvent): void => {
        if (event.type === 'invoke' && isCached(event)) cached.add(event.id);
        if (event.type === 'ok' && !cached.has(event.id)) succeeded.push(event.id);
      };
      const resumed = {
        ...options,
        ...load,
        recorder: { record },
        firstId: loadController.nextId(name),
      };
      return { name, succeeded, generator: running.use(startLoadGenerator(resumed)) };
    }),
  );
  const served = () => probes.filter(({ succeeded }) => succeeded.length > 0);
  const endBy = clock.now() + SERVED_WITHIN_MS;
  while (served().length < probes.length && clock.now() < endBy) await clock.sleep(POLL_MS, signal);
  const before = served();
  const nodes = [...new Set(loads.flatMap(nodesOf))];
  await allAfterSettled(nodes.map((node) => node.kill()));
  const states = await allAfterSettled(nodes.map((node) => node.state()));
  if (states.some(({ running }) => running)) return [];
  const off = before.map((one) => ({ ...one, firstId: one.generator.nextId() }));
  await clock.sleep(OFF_FOR_MS, signal);
  await allAfterSettled(probes.map(({ generator }) => generator.stop()));
  return off
    .map(({ name, succeeded, generator, firstId }) => ({
      workload: name,
      sent: generator.nextId() - firstId,
      succeeded: succeeded.filter((id) => id >= firstId).length,
    }))
    .filter(({ sent }) => sent > 0);
}
