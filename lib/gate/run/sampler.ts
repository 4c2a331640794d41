import { allEnded } from '../../core/all-ended.ts';
import type { Header, HistoryEvent, Recorder } from '../../core/history.ts';
import { seededRandom } from '../../core/random.ts';
import type { SystemRhythm } from '../../core/rhythm.ts';
import { type Scenario, timingOf } from '../../core/scenario.ts';
import type { Blow } from '../../core/schedule.ts';
import { faults } from '../../faults/index.ts';
import { checkSchedule } from '../../run/check-schedule.ts';
import { plannedBlow } from '../../run/header.ts';
import { type Health, health, wellForMs } from '../../run/health.ts';
import type { Injector, SteadyStage } from '../../run/stage.ts';
import { limitsOf, mayHealEarly, runAssertions } from '../plan/repetition.ts';
import { setUpOf } from './baseline-store.ts';
import type { Guide, SampleOrder } from './guide.ts';
import { heldUpIn } from './held-up.ts';
import { injectFault } from './inject-fault.ts';
import { aboutFault, type Sample, shownIn } from './outcome.ts';
import { momentOf } from './phase.ts';
import { sampleReport } from './sample-report.ts';
import type { TrialKey } from './trial.ts';

export interface SamplerOptions {
  readonly key: TrialKey;
  readonly guide: Pick<Guide, 'next' | 'onSample'>;
  /** The timers that affect a fault, the most important first. */
  readonly timersOf: (blow: Blow) => readonly SystemRhythm[];
}

/** Takes many samples from one cluster. */
export interface Sampler {
  /** The scenario to run. It has no schedule, because the gate requests its faults one by one. */
  readonly scenario: Scenario;
  readonly watch: (header: Header) => Recorder;
  readonly inject: Injector;
  /** In the order of injection. */
  readonly taken: readonly TakenSample[];
}

export interface TakenSample {
  readonly sample: Sample;
  /** The fault as it was injected, with the time that it lasted. */
  readonly blow: Blow;
}

/**
 * Repeats these steps: inject the fault that the gate requests, wait for full recovery, and report
 * the sample.
 */
export function samplerOf(scenario: Scenario, { key, guide, timersOf }: SamplerOptions): Sampler {
  const timing = timingOf(scenario);
  const stableMs = wellForMs(timing);
  const schedule = checkSchedule(scenario, faults);
  const taken: TakenSample[] = [];
  const unseenTimers = new Set<number>();
  const recent: HistoryEvent[] = [];
  let header: Header | undefined;

  const take = async ({ fault, pair }: SampleOrder, stage: SteadyStage): Promise<Blow> => {
    const { clock, timeline, recorder, signal } = stage;
    const checked = schedule[fault];
    if (checked === undefined) throw new RangeError(`${scenario.name} has no fault ${fault + 1}`);
    const index = taken.length;
    const rhythms = unseenTimers.has(fault) ? [] : timersOf(checked.blow);
    const random = seededRandom(key.seed, `moment ${key.arm} ${index}`);
    const { delayMs, ...tick } = momentOf(checked.blow, { timers: rhythms, pair, random });
    const when = { recoveredWithinMs: timing.recoverWithinMs };
    const blow = { ...checked.blow, ...tick, when, jitterMs: 0 };
    const expect = limitsOf(scenario, fault).map((one) => ({ ...one, blow: index }));
    recorder.record({ t: timeline.now(), type: 'ordered', index, blow: plannedBlow(blow), expect });
    await clock.sleep(delayMs, signal);
    const lastsMs = await injectFault(
      {
        ...{ index, rhythms, checked: { ...checked, blow }, purpose: `fault ${fault} ${pair}` },
        healAfterStableMs: mayHealEarly(scenario, fault) ? stableMs : undefined,
        onMissedTick: checked.blow.tick === undefined ? () => unseenTimers.add(fault) : undefined,
      },
      stage,
    );
    return { ...blow, fault: { ...blow.fault, lastsMs } };
  };

  const sampleOf = (order: SampleOrder, { steady, detail }: Health): Sample => {
    if (header === undefined) throw new RangeError('the run is not watched');
    const report = sampleReport(header, recent.splice(0));
    const limits = limitsOf(scenario, order.fault);
    const limited = limits.map(({ measure }) => measure);
    return {
      ...{ ...order, scenario: key.scenario, arm: key.arm, run: key.pair },
      isFirst: !taken.some(({ sample }) => sample.fault === order.fault),
      isProven: report.verdict.doubts.length === 0,
      notRecovered: steady ? undefined : detail,
      heldUp: heldUpIn(report, limited),
      setUp: setUpOf(header, [order.fault, scenario.schedule[order.fault], limits]),
      ...aboutFault(shownIn(report), order.fault),
    };
  };

  const inject: Injector = async (stage) => {
    const { timeline, recorder } = stage;
    for (let order = await guide.next(); order !== undefined; order = await guide.next()) {
      // The cluster may have waited for the other arm.
      const before = await health(stage, { forMs: stableMs, withinMs: timing.recoverWithinMs });
      recorder.record({ t: timeline.now(), type: 'steadiness', index: taken.length, ...before });
      if (!before.steady) return timing.recoverWithinMs;
      const blow = await take(order, stage);
      const after = await recovery(stage, stableMs, recoverWithinMs(scenario, order.fault));
      const sample = sampleOf(order, after);
      taken.push({ sample, blow });
      guide.onSample(sample);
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
    inject,
    taken,
  };
}

/**
 * Waits until the cluster has fully recovered, has flushed its data to disk, and has stayed
 * healthy.
 */
async function recovery(stage: SteadyStage, forMs: number, withinMs: number): Promise<Health> {
  const { clock, cluster, signal } = stage;
  const endBy = clock.now() + withinMs;
  const whole = await health(stage, { forMs: 1, withinMs });
  if (!whole.steady) return whole;
  // A state transfer may be in the page cache only. The next power cut would destroy it, and be blamed for that.
  await allEnded(cluster.machines.map((machine) => machine.sync()));
  // Healing can cause an outage of its own.
  await clock.sleep(forMs, signal);
  return health(stage, { forMs, withinMs: Math.max(forMs, endBy - clock.now()) });
}

/** The time allowed for recovery from a fault: as long as the scenario's next fault would wait. */
function recoverWithinMs(scenario: Scenario, index: number): number {
  const when = scenario.schedule[index + 1]?.when;
  const isGiven = when !== undefined && 'recoveredWithinMs' in when;
  return isGiven ? when.recoveredWithinMs : timingOf(scenario).recoverWithinMs;
}
