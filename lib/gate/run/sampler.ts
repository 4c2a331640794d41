import { isDeepStrictEqual } from 'node:util';
import { allAfterSettled } from '../../core/async/all-after-settled.ts';
import { type Random, seededRandom } from '../../core/async/random.ts';
import { faultsAndSteps } from '../../faults/index.ts';
import type { Header } from '../../history/format/header.ts';
import type { EventOf, HistoryEvent, Recorder } from '../../history/history.ts';
import { idleTargetsIn } from '../../judge/verdict/fault-reach.ts';
import type { PeriodicTimer, SystemTimer } from '../../model/product/periodic-timer.ts';
import { type Scenario, timingOf } from '../../model/scenario/scenario.ts';
import type { Injection } from '../../model/scenario/schedule.ts';
import { type CheckedFault, checkSchedule } from '../../run/phases/chaos/check-schedule.ts';
import { injectDue } from '../../run/phases/chaos/inject-in-order.ts';
import type { ChaosDriver, Stage } from '../../run/phases/driver.ts';
import { awaitHealthy, type Health, healthyForMs } from '../../run/phases/health.ts';
import { plannedFault } from '../../scenario/header.ts';
import { limitsOf, runAssertions } from '../plan/repetition.ts';
import type { RunKey } from '../verdict/gate-run.ts';
import { aboutFault, resultsIn, type Sample } from '../verdict/outcome.ts';
import { causesIn } from '../verdict/run-gap.ts';
import type { RunControl, SampleRequest } from './run-control.ts';
import { sampleReport } from './sampled-run.ts';
import { slowHostEffectIn } from './slow-host.ts';

export interface SamplerOptions {
  readonly key: RunKey;
  readonly control: Pick<RunControl, 'next' | 'onSample'>;
  /** The timers that affect a fault, the most important first. */
  readonly timersOf: (injection: Injection) => readonly SystemTimer[];
}

/** Takes many samples from one cluster. */
export interface Sampler {
  /** The scenario to run. It has no schedule, because the gate requests its faults one by one. */
  readonly scenario: Scenario;
  readonly watch: (header: Header) => Recorder;
  readonly driver: ChaosDriver;
  /** In the order of injection. */
  readonly taken: readonly TakenSample[];
}

export interface TakenSample {
  readonly sample: Sample;
  /** The fault as it was injected, with the time that it lasted. */
  readonly injection: Injection;
}

/**
 * Repeats these steps: inject the fault that the gate requests, wait for full recovery, and report
 * the sample.
 */
export function samplerOf(scenario: Scenario, { key, control, timersOf }: SamplerOptions): Sampler {
  const timing = timingOf(scenario);
  const stableMs = healthyForMs(timing);
  const schedule = checkSchedule(scenario, faultsAndSteps);
  const taken: TakenSample[] = [];
  const context = { scenario, schedule, key, timersOf, unseenTimers: new Set<number>() };
  const recent: HistoryEvent[] = [];
  const firstHits = new Map<number, FirstHit>();
  let header: Header | undefined;

  /** The run then ends, and the gate takes that sample from a new cluster. */
  const isAnotherFault = async (request: SampleRequest, stage: Stage): Promise<boolean> => {
    const injection = scenario.schedule[request.fault];
    const [ofCluster] = firstHits.values();
    const ofFault = firstHits.get(request.fault);
    if (injection === undefined || ofCluster === undefined) return false;
    if (ofFault !== undefined) return avoidsFirstTarget(ofFault, injection, stage);
    return request.beginsPart === true && !(await isAsAtFirst(ofCluster, injection, stage));
  };

  const sampleOf = (request: SampleRequest, { steady, detail }: Health): Sample => {
    if (header === undefined) throw new RangeError('the run is not watched');
    const report = sampleReport(header, recent.splice(0), causesIn(taken[0]?.sample ?? {}));
    const limits = limitsOf(scenario, request.fault);
    const limited = limits.map(({ measure }) => measure);
    return {
      fault: request.fault,
      pair: request.pair,
      scenario: key.scenario,
      arm: key.arm,
      run: key.pair,
      isFirst: !taken.some(({ sample }) => sample.fault === request.fault),
      isProven: report.verdict.inconclusiveReasons.length === 0,
      ...(idleTargetsIn(report.history).length > 0 && { isTargetIdle: true }),
      gaps: report.verdict.gaps,
      notRecovered: steady ? undefined : detail,
      heldUp: slowHostEffectIn(report, limited),
      ...aboutFault(resultsIn(report), request.fault),
    };
  };

  const injectFaults = async (stage: Stage): Promise<number> => {
    const { timeline, recorder } = stage;
    for (
      let request = await control.next();
      request !== undefined;
      request = await control.next()
    ) {
      if (taken.length > 0) await startOver(stage);
      // The cluster may have waited for the other arm.
      const before = await awaitHealthy(stage, {
        forMs: stableMs,
        withinMs: timing.recoverWithinMs,
      });
      if (before.steady && (await isAnotherFault(request, stage))) return 0;
      recorder.record({ t: timeline.now(), type: 'steadiness', index: taken.length, ...before });
      if (!before.steady) return timing.recoverWithinMs;
      const roles = rolesIn(stage);
      const injection = await injectRequested(request, { ...context, index: taken.length }, stage);
      const after = await recovery(stage, stableMs, recoverWithinMs(scenario, request.fault));
      const injections = recent.filter((event) => event.type === 'injection');
      if (!firstHits.has(request.fault)) firstHits.set(request.fault, { roles, injections });
      const sample = sampleOf(request, after);
      taken.push({ sample, injection });
      control.onSample(sample);
      if (!after.steady) return timing.recoverWithinMs;
    }
    return 0;
  };

  return {
    scenario: { ...scenario, schedule: [], expect: runAssertions(scenario), timing },
    watch: (watched) => {
      header = watched;
      return { record: (event) => void recent.push(event) };
    },
    driver: { injectFaults, schedule: scenario.schedule },
    taken,
  };
}

interface RequestContext extends Pick<SamplerOptions, 'key' | 'timersOf'> {
  readonly scenario: Scenario;
  readonly schedule: readonly CheckedFault[];
  /** The position among the faults of this run. */
  readonly index: number;
  /** The faults for which a timer's tick was missed. Their later samples do not wait for it. */
  readonly unseenTimers: Set<number>;
}

/** Resolves to the fault as it was injected, after it is healed. */
async function injectRequested(
  { fault, pair }: SampleRequest,
  { scenario, schedule, key, timersOf, index, unseenTimers }: RequestContext,
  stage: Stage,
): Promise<Injection> {
  const { clock, timeline, recorder, signal } = stage;
  const checked = schedule[fault];
  if (checked === undefined) throw new RangeError(`${scenario.name} has no fault ${fault + 1}`);
  const timers = unseenTimers.has(fault) ? [] : timersOf(checked.injection);
  const random = seededRandom(key.seed, `moment ${key.arm} ${index}`);
  const { delayMs, ...tick } = injectionTimeOf(checked.injection, { timers, pair, random });
  const when = { recoveredWithinMs: timingOf(scenario).recoverWithinMs };
  const injection = { ...checked.injection, ...tick, when, jitterMs: 0 };
  const expect = limitsOf(scenario, fault).map((one) => ({ ...one, blow: index }));
  recorder.record({
    t: timeline.now(),
    type: 'ordered',
    index,
    entry: plannedFault(injection),
    expect,
  });
  await clock.sleep(delayMs, signal);
  const lastsMs = await injectFault(
    {
      index,
      timers,
      checked: { ...checked, injection },
      purpose: `fault ${fault} ${pair}`,
      onMissedTick:
        checked.injection.tick === undefined ? () => unseenTimers.add(fault) : undefined,
    },
    stage,
  );
  return { ...injection, fault: { ...injection.fault, lastsMs } };
}

export interface InjectOptions {
  readonly checked: CheckedFault;
  /** Its position among the faults of this run. */
  readonly index: number;
  /** Seeds the random choice of the target. It is the same for both samples of a pair. */
  readonly purpose: string;
  readonly timers: readonly SystemTimer[];
  readonly onMissedTick: (() => void) | undefined;
}

/** Injects a fault and heals it. Resolves to the time for which it was active, in ms. */
async function injectFault(injection: InjectOptions, stage: Stage): Promise<number> {
  const { checked, index, purpose, timers, onMissedTick } = injection;
  const random = seededRandom(stage.seed, purpose);
  let injectedAt = 0;
  let heldMs = checked.injection.fault.lastsMs;
  const record = (event: HistoryEvent): void => {
    stage.recorder.record(event);
    if (event.type === 'injected') injectedAt = event.t;
    if (event.type === 'healed' && event.step === undefined && event.orderedAt !== undefined)
      heldMs = Math.min(heldMs, Math.round(event.orderedAt - injectedAt));
  };
  await injectDue(checked, index, { ...stage, random, timers, onMissedTick, recorder: { record } });
  return heldMs;
}

/**
 * Waits until the cluster has fully recovered, has flushed its data to disk, and has stayed
 * healthy.
 */
async function recovery(stage: Stage, forMs: number, withinMs: number): Promise<Health> {
  const { clock, cluster, signal } = stage;
  const endBy = clock.now() + withinMs;
  const whole = await awaitHealthy(stage, { forMs: 1, withinMs });
  if (!whole.steady) return whole;
  // A state transfer may be in the page cache only. The next power cut would destroy it, and be blamed for that.
  await allAfterSettled(cluster.machines.map(async ({ disk }) => disk?.sync()));
  // Healing can cause an outage of its own.
  await clock.sleep(forMs, signal);
  return awaitHealthy(stage, { forMs, withinMs: Math.max(forMs, endBy - clock.now()) });
}

/** The time allowed for recovery from a fault: as long as the scenario's next fault would wait. */
function recoverWithinMs(scenario: Scenario, index: number): number {
  const when = scenario.schedule[index + 1]?.when;
  const isGiven = when !== undefined && 'recoveredWithinMs' in when;
  return isGiven ? when.recoveredWithinMs : timingOf(scenario).recoverWithinMs;
}

// Clients and proxies remember a failover. The same fault would then hit another node, and measure something else.

/** What the first sample of a fault on a cluster has hit. */
interface FirstHit {
  /** See `rolesIn`. */
  readonly roles: string;
  readonly injections: readonly Pick<EventOf<'injection'>, 'machines' | 'serving'>[];
}

/** Moves the clients that have failed over back to their first choice. */
async function startOver({ loadController }: Stage): Promise<void> {
  await Promise.all(loadController.generators.map((one) => one.startOver()));
}

/** The role of each node, as a text to compare. */
const rolesIn = ({ observers }: Stage): string =>
  JSON.stringify(
    observers.map(({ latest }) => [...latest].map(([name, { role }]) => [name, role]).toSorted()),
  );

/**
 * Whether the load avoids a node that carried it when this fault first hit it. After an election, the load rightly
 * follows the roles. Without one, a proxy or a client remembers the fault, and only a new cluster is as the first was.
 */
async function avoidsFirstTarget(
  { roles, injections: [first] }: FirstHit,
  injection: Injection,
  stage: Stage,
): Promise<boolean> {
  if (first?.serving === undefined || rolesIn(stage) !== roles) return false;
  const now = await stage.findServing?.(injection);
  const isHit = (machine: string): boolean => first.machines.includes(machine);
  return Object.entries(first.serving).some(
    ([system, before]) => before.some(isHit) && now?.get(system)?.some(isHit) === false,
  );
}

/** Whether every node has the role and the load that it had before the first fault on this cluster. */
async function isAsAtFirst(
  { roles, injections: [first] }: FirstHit,
  injection: Injection,
  stage: Stage,
): Promise<boolean> {
  if (rolesIn(stage) !== roles) return false;
  const now = await stage.findServing?.(injection);
  return Object.entries(first?.serving ?? {}).every(([system, before]) =>
    isDeepStrictEqual(now?.get(system)?.toSorted(), before.toSorted()),
  );
}

/**
 * Targeting a timer's phase takes up to three periods. For a longer timer, that costs more time
 * than it saves.
 */
const MAX_TARGETED_PERIOD_MS = 5_000;

/** The range of the random delay, whatever timers are known. */
const DELAY_MS = { atLeast: 1_000, atMost: 15_000 } as const;

const GOLDEN_RATIO = (Math.sqrt(5) - 1) / 2;

/**
 * Where in a timer's period both samples of a pair are injected, from 0 to 1. Multiples of the golden ratio are spread
 * evenly, however early the gate stops.
 */
export const phaseOf = (pair: number): number => ((pair + 1) * GOLDEN_RATIO) % 1;

/**
 * When to inject: after a delay, and then, if `tick` is set, at a fixed time after a timer's tick.
 */
interface InjectionTime extends Pick<Injection, 'tick'> {
  readonly delayMs: number;
}

interface InjectionTimeOptions {
  /** The timers that affect the fault, the most important first. */
  readonly timers: readonly PeriodicTimer[];
  readonly pair: number;
  /** Must differ between the arms. */
  readonly random: Random;
}

/**
 * When to inject a fault. If a timer's ticks can be observed, both arms get the same phase of it.
 * Other timers get a random phase in each arm. Otherwise two clusters that are sampled in step
 * would keep the offset between their timers, and one arm would seem faster in most pairs.
 */
export function injectionTimeOf(
  injection: Injection,
  { timers, pair, random }: InjectionTimeOptions,
): InjectionTime {
  if (injection.tick !== undefined) return { delayMs: 0, tick: injection.tick };
  if (injection.event !== undefined) return { delayMs: 0 };
  const aimed = timers.find(
    (one) => one.sources !== undefined && one.periodMs <= MAX_TARGETED_PERIOD_MS,
  );
  const others = timers.filter((one) => one !== aimed).map(({ periodMs }) => periodMs);
  const rangeMs = Math.max(aimed ? 0 : DELAY_MS.atLeast, injection.jitterMs, ...others);
  const delayMs = Math.round(random.next() * Math.min(rangeMs, DELAY_MS.atMost));
  if (aimed === undefined) return { delayMs };
  return { delayMs, tick: { of: aimed.name, afterMs: Math.round(phaseOf(pair) * aimed.periodMs) } };
}
