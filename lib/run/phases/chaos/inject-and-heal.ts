import { allAfterSettled } from '../../../core/async/all-after-settled.ts';
import type { Clock } from '../../../core/async/clock.ts';
import type { Progress } from '../../../core/async/progress.ts';
import { type Random, seededRandom } from '../../../core/async/random.ts';
import type { UndoStack } from '../../../core/async/undo.ts';
import { beginWait } from '../../../core/async/waits.ts';
import { nameOf } from '../../../faults/proofs.ts';
import { extentOf } from '../../../history/fault-extent.ts';
import type { EventOf, Recorder } from '../../../history/history.ts';
import type { Timeline } from '../../../history/timeline.ts';
import type { Machine } from '../../../model/cluster/machine.ts';
import { awaitStartup, type StartupOptions } from '../../../model/cluster/service-startup.ts';
import type { SystemTimer } from '../../../model/product/periodic-timer.ts';
import type { FaultContext } from '../../../model/scenario/fault.ts';
import { scopeOf } from '../../../model/scenario/fault.ts';
import type { Fencing } from '../../../model/scenario/fencing.ts';
import { type SeenEvent, sinceEvent } from '../../../model/scenario/node-event.ts';
import type { Cluster } from '../../../model/scenario/platform.ts';
import type { AfterTick, Injection } from '../../../model/scenario/schedule.ts';
import { entryName, isStep, shownSettings } from '../../../model/scenario/step.ts';
import {
  type Candidates,
  describeTarget,
  reportedStateIn,
  type Serving,
  type Target,
} from '../../../model/scenario/target.ts';
import type { Health } from '../health.ts';
import { recordedAbsent } from '../members.ts';
import { awaitTick, type TickWatch } from './await-tick.ts';
import type { CheckedFault } from './check-schedule.ts';
import { performStep } from './perform-step.ts';
import {
  alreadyDownProof,
  failedProof,
  missingDataOf,
  proofsOrFailure,
  stoppedAmong,
} from './proofs.ts';
import { changing, type Standby } from './standby.ts';

export interface InjectAndHealOptions {
  readonly run: string;
  readonly seed: number;
  readonly clock: Clock;
  readonly timeline: Timeline;
  readonly recorder: Recorder;
  readonly progress: Progress;
  readonly random: Random;
  readonly cluster: Cluster;
  /** Returns the latest observations of each system's machines. */
  readonly observations: () => Candidates['observations'];
  readonly events: FaultContext['events'];
  /** The event for which this fault has waited. */
  readonly seen?: SeenEvent | undefined;
  readonly standby?: Standby | undefined;
  readonly expectedServices: FaultContext['expectedServices'];
  readonly changeLoad?: FaultContext['changeLoad'];
  readonly roster?: FaultContext['roster'];
  readonly redundancyOf?: FaultContext['redundancyOf'];
  /** Finds the machines that carry the load, if this fault needs them. Absent before the load starts. */
  readonly findServing?: ((injection: Injection) => Promise<Serving | undefined>) | undefined;
  /** The result of `findServing` for one fault. */
  readonly serving?: Serving | undefined;
  /** Whether clients have noticed a fault that began at this time, and are served reliably again. */
  readonly isServedSince?: ((at: number) => boolean) | undefined;
  /** Waits until the cluster is healthy. Absent before the load starts. */
  readonly awaitRecovery?: (() => Promise<Health>) | undefined;
  readonly writeData?: FaultContext['writeData'];
  /** Whether the write step for which this fault lasts has ended. */
  readonly isWritten?: (() => boolean) | undefined;
  /** Called before a fault that hit all its machines at once is healed. */
  readonly onHealing?: ((index: number, machines: readonly string[]) => Promise<void>) | undefined;
  /** Waits until the faults that are being healed on these machines are proven to be over. */
  readonly untilHealed?: ((machines: readonly string[]) => Promise<unknown>) | undefined;
  readonly isIdle?: StartupOptions['isIdle'];
  /**
   * Whether an operator's step follows this fault. A service may need that step before it listens.
   */
  readonly hasRunbook?: boolean;
  readonly fencing?: Fencing | undefined;
  /** The timers that faults wait for. */
  readonly timers?: readonly SystemTimer[] | undefined;
  readonly undo: UndoStack;
  readonly signal?: AbortSignal | undefined;
  /** Ends the fault early. It is healed and proven to be over, as at its planned end. */
  readonly healSignal?: AbortSignal | undefined;
  /** If given, a timer that was not seen to tick is reported here, and does not make the fault unproven. */
  readonly onMissedTick?: (() => void) | undefined;
}

interface InjectionStep {
  readonly index: number;
  /** Undefined if all machines are targeted at once. */
  readonly step: number | undefined;
  /** Names of the machines. */
  readonly chosen: readonly string[];
}

/** Runs one step of a fault, from its journal entry to the proof that it is healed. */
export async function injectAndHeal(
  { injection, fault }: CheckedFault,
  { index, step, chosen }: InjectionStep,
  options: InjectAndHealOptions,
): Promise<void> {
  const { run, seed, clock, timeline, recorder, progress, cluster, undo } = options;
  const { target, fault: spec, repeat } = injection;
  const place = step === undefined ? { index } : { index, step };
  const id = `${run}_${index}${step === undefined ? '' : `_${step}`}`;
  // Every repetition makes the same choices, so that it cuts the same links.
  const random = seededRandom(seed, `blow ${index} ${repeat ? 0 : (step ?? 0)}`);
  // Only the first step follows the event.
  const seen = step ? undefined : options.seen;
  const scope = scopeOf(fault, target);
  const found = contextOf({ ...target, ...fault }, chosen, {
    ...options,
    id,
    random,
  });
  const all =
    scope.service === undefined
      ? { ...found, services: found.machines.flatMap(({ services }) => services) }
      : found;
  const serviceNames = serviceNamesOf(all, scope);
  await using ticking =
    injection.tick && (await untilTick({ ...injection.tick, ...scope }, all, options));
  const entry: EventOf<'injection'> = {
    t: timeline.now(),
    type: 'injection',
    ...place,
    fault: spec.kind,
    settings: shownSettings(spec),
    target: describeTarget(target),
    machines: all.machines.map(({ name }) => name),
    ...(scope.service === undefined ? {} : { services: serviceNames }),
    ...(scope.note === undefined ? {} : { note: scope.note }),
    ...recordedAbsent(options.roster),
    // The load moves from one step to the next, and a rolling fault is meant to hit idle nodes too.
    ...(step === (repeat ? 0 : undefined) && recordedServing(options.serving)),
    ...(isForReplicas(target) && { isForReplicas: true }),
  };
  recorder.record(entry);
  if (all.machines.length === 0) return;
  const name = entryName(spec.kind, index, step);
  const planned = `${spec.kind} ${extentOf(entry).where}`;
  if (isStep(spec.kind)) {
    progress(`${name}: ${planned}`);
    const { withinMs } = spec.settings;
    using _wait = beginWait(
      clock,
      `${name} ends`,
      typeof withinMs === 'number' ? withinMs : undefined,
    );
    const perform = () => performStep(fault, all, { ...options, place, seen });
    return await (spec.kind === 'wait' ? perform() : changing(cluster, perform));
  }
  const idle = await stoppedAmong(fault.affects === 'services' ? all.services : []);
  const context = { ...all, services: all.services.filter((service) => !idle.has(service)) };
  if (context.services.length === 0 && idle.size > 0) {
    const proofs = [...idle.keys()].map(alreadyDownProof);
    recorder.record({ t: timeline.now(), type: 'injected', ...place, uncertaintyMs: 0, proofs });
    return;
  }
  progress(`${name}: ${planned}`);
  await cluster.journal.begin({ id, fault: spec, machines: chosen, services: serviceNames });
  // The namespace of a container outlives it, but a unit may own its machine's network.
  const keepsLinks = fault.affects === 'services' && all.services.every((one) => !one.supervisor);
  const change = <T>(work: () => Promise<T>) => (keepsLinks ? work() : changing(cluster, work));
  const heal = undo.defer(planned, async () => {
    await change(() => fault.heal(context));
    await cluster.journal.finish(id);
  });
  const missing = await proofsOrFailure(() => missingDataOf(context.machines, fault));
  for (const { supervisor } of context.services) supervisor?.beforeFault();
  const ofEvent = seen && { followsEvent: true, links: await options.standby?.links() };
  const injectedAt = clock.wallTime();
  const resumeFencing = options.fencing?.postpone?.();
  const active = await change(() => fault.inject({ ...context, ...ofEvent })).catch(
    async (error: unknown) => {
      // A scheduled run ends here and undoes everything. An interactive run continues, so the partial
      // fault must be healed now. If that fails, it is retried and reported at the end.
      if (options.healSignal !== undefined) {
        const proofs = [failedProof('the fault had been injected', error)];
        await heal().catch((cause: unknown) =>
          proofs.push(failedProof('the partial fault was healed', cause)),
        );
        recorder.record({ t: timeline.now(), type: 'healed', ...place, proofs });
      }
      throw error;
    },
  );
  const ofFault = await proofsOrFailure(() => active.prove());
  resumeFencing?.();
  const { proofs: ofTick = [], ...moment } = (await ticking?.placeOf(active)) ?? {};
  const onMissedTick = ofTick.every(({ holds }) => holds) ? undefined : options.onMissedTick;
  onMissedTick?.();
  recorder.record({
    t: timeline.at(active.at),
    type: 'injected',
    ...place,
    uncertaintyMs: active.uncertaintyMs,
    ...(active.orderedAt === undefined ? {} : { orderedAt: timeline.at(active.orderedAt) }),
    provenAt: timeline.now(),
    ...moment,
    ...sinceEvent(seen, active),
    proofs: [
      ...[...idle].flatMap(([service, { finished }]) =>
        finished ? [] : alreadyDownProof(service),
      ),
      ...missing,
      ...ofFault,
      ...(onMissedTick ? [] : ofTick),
    ],
  });
  const done = `${spec.kind} ${extentOf(entry, ofFault).where}`;
  if (done !== planned) progress(`${name} is in effect: ${done}`);
  const dueAt = active.at + spec.lastsMs;
  {
    using _wait = beginWait(clock, `${name} ends`, spec.lastsMs);
    const ends = { served: () => options.isServedSince?.(active.at), written: options.isWritten };
    if (injection.until) await untilOver(ends[injection.until], dueAt, options);
    else await untilHealDue(dueAt - clock.now(), options);
  }
  const orderedAt = timeline.now();
  if (step === undefined) await options.onHealing?.(index, chosen);
  await heal();
  const healedAt = timeline.now();
  progress(`${name} is healed: ${done}`);
  const prove = () => proofsOrFailure(() => active.proveHealed());
  const proofs = [...(await (options.fencing?.undisturbed(prove) ?? prove()))];
  recorder.record({ t: healedAt, type: 'healed', ...place, orderedAt, proofs });
  // The next repetition keeps its time, even if a service is still starting.
  if (repeat !== undefined && step !== undefined && step + 1 < repeat.times) return;
  const isIdle = options.hasRunbook ? options.isIdle : undefined;
  await allAfterSettled(
    context.services.map(async (service) => {
      const { startedAt = Number.NEGATIVE_INFINITY } = await service.state();
      if (startedAt >= injectedAt) await awaitStartup(service, { ...options, isIdle });
    }),
  );
}

const isForReplicas = ({ selection }: Injection['target']): boolean =>
  selection.select === 'replicas' || (selection.select === 'role' && selection.role === 'replica');

const recordedServing = (serving: Serving | undefined): Pick<EventOf<'injection'>, 'serving'> =>
  serving === undefined || serving.size === 0
    ? {}
    : { serving: Object.fromEntries([...serving].map(([system, busy]) => [system, [...busy]])) };

/** Sleeps for `ms`, or until the fault is ended early. */
export async function untilHealDue(
  ms: number,
  { clock, signal, healSignal }: Pick<InjectAndHealOptions, 'clock' | 'signal' | 'healSignal'>,
): Promise<void> {
  if (healSignal === undefined) return clock.sleep(ms, signal);
  const either = AbortSignal.any([healSignal, ...(signal === undefined ? [] : [signal])]);
  await clock.sleep(ms, either).catch((error: unknown) => {
    if (signal?.aborted === true || !healSignal.aborted) throw error;
  });
}

const POLL_MS = 100;

/** Sleeps until a fault has served its purpose, at most until `dueAt`. */
async function untilOver(
  isOver: (() => boolean | undefined) | undefined,
  dueAt: number,
  options: InjectAndHealOptions,
): Promise<void> {
  const { clock, healSignal } = options;
  while (clock.now() < dueAt && healSignal?.aborted !== true && isOver?.() !== true)
    await untilHealDue(Math.min(POLL_MS, dueAt - clock.now()), options);
}

function untilTick(
  { of, afterMs, service }: AfterTick & Pick<Target, 'service'>,
  { machines, others }: FaultContext,
  options: InjectAndHealOptions,
): Promise<TickWatch> {
  const timer = options.timers?.find(({ name }) => name === of);
  if (timer === undefined) throw new RangeError(`no timer is called ${of}`);
  options.progress(`waiting for ${timer.tick}`);
  const reported = options.observations().get(timer.system);
  const isOwn = ({ name }: Machine) => reported?.has(name);
  const primaries = [...machines, ...others].filter(
    ({ name }) => reported?.get(name)?.role === 'primary',
  );
  const met = { targets: machines.filter(isOwn), others: others.filter(isOwn), primaries, service };
  return awaitTick({ ...options, timer, met, afterMs });
}

const serviceNamesOf = (
  { machines, services }: FaultContext,
  { service }: { readonly service?: string | undefined },
): string[] =>
  service === undefined ? services.map(nameOf) : machines.map(({ name }) => `${name}/${service}`);

/** The context of a fault. A chosen machine that lacks the targeted service is not a target. */
function contextOf(
  {
    service,
    affects,
    kind,
  }: Pick<Target, 'service'> & Pick<CheckedFault['fault'], 'affects' | 'kind'>,
  chosen: readonly string[],
  {
    id,
    random,
    clock,
    cluster,
    changeLoad,
    observations,
    events,
    writeData,
    expectedServices,
    redundancyOf,
    roster,
    signal,
  }: Pick<FaultContext, 'id' | 'random'> & InjectAndHealOptions,
): FaultContext {
  const servicesOn = (machine: Machine) =>
    machine.services.filter(({ name }) => service === undefined || name === service);
  // A machine without a matching service can still be a target: a router may run no service at all,
  // and a machine does not list a service that has yet to join.
  const isWhole = (affects === 'machines' && service === undefined) || kind === 'join';
  const isTarget = (machine: Machine) =>
    chosen.includes(machine.name) && (isWhole || servicesOn(machine).length > 0);
  const machines = cluster.machines.filter(isTarget);
  return {
    id,
    random,
    clock,
    machines,
    others: cluster.machines.filter((machine) => !isTarget(machine)),
    services: machines.flatMap(servicesOn),
    clients: cluster.clients,
    changeLoad,
    playbook: cluster.playbook,
    apply: cluster.apply,
    revisions: cluster.revisions,
    writeData,
    bringIn: cluster.bringIn,
    roster,
    service,
    reportedState: reportedStateIn(observations()),
    observations,
    events,
    expectedServices,
    redundancyOf,
    signal,
  };
}
