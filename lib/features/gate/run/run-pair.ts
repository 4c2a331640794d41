import { allAfterSettled } from '../../../core/async/all-after-settled.ts';
import type { Clock } from '../../../core/async/clock.ts';
import { MIN_SAMPLES, orderOf } from '../plan/plan.ts';
import type { Sample } from '../verdict/outcome.ts';
import type { Need } from '../verdict/regressions.ts';
import type { GateTrial, TrialKey } from '../verdict/trial.ts';
import type { Durations } from './durations.ts';
import { nextFault } from './next-fault.ts';
import {
  type ArmState,
  countOf,
  isAnyArm,
  type PairState,
  type Quota,
  reservedBy,
  takeNumber,
} from './pair-state.ts';
import type { RunTrial, SampleRequest, TrialControl } from './trial-control.ts';

/** Wakes the waiting arms of all pairs when one of them has entered a new phase. */
export interface Changes {
  next(): Promise<void>;
  announce(): void;
}

export interface PairOptions extends Required<Pick<TrialControl, 'onCapacity'>> {
  readonly changes: Changes;
  readonly run: RunTrial;
  readonly clock: Clock;
  readonly seed: number;
  /** `if room`: the second cluster is formed as soon as the host is known to have room for it. */
  readonly start: 'at once' | 'if room' | 'in turn';
  /** No sample is begun that would make the runs end after this time of the clock. */
  readonly endBy: number;
  readonly took: Durations;
  /** Until a run has ended, that is expected to take this many times as long as forming its cluster. */
  readonly endingPerForming: number;
  /** The questions that are still undecided; undefined if the runs should end. */
  readonly needs: () => readonly Need[] | undefined;
  readonly onSample: (sample: Sample) => void;
  readonly onTrial: (trial: GateTrial) => void;
  readonly onActivity: (key: TrialKey, activity: string) => void;
  /** Called as soon as both clusters run at the same time. */
  readonly onSideBySide: () => void;
  readonly onNoRoom: () => void;
}

/**
 * The host may be busy only briefly. Running the arms one after the other would cost far more than
 * this wait.
 */
const WAIT_FOR_ROOM_MS = 10_000;

/**
 * Runs both arms of a pair, side by side if there is room. Each arm takes its next sample as soon as it has recovered,
 * and both clusters stay up until neither has anything left to sample.
 */
export async function runPair(
  state: PairState,
  options: PairOptions,
): Promise<'done' | 'out of time'> {
  const { run, clock, seed, start, endBy, took, endingPerForming, needs, changes } = options;
  const { scenario, pair, quotas, arms } = state;
  const [first, second] = [arms[orderOf(pair)[0]], arms[orderOf(pair)[1]]];
  let isOutOfTime = false;
  let sampledMs = 0;

  const enter = (own: ArmState, phase: ArmState['phase'], fault?: number): void => {
    own.phase = phase;
    own.fault = fault;
    changes.announce();
  };

  const choose = (own: ArmState, other: ArmState): Quota | undefined => {
    const open = needs()?.filter((need) => need.scenario === scenario.name);
    const quota = open && nextFault({ state, needs: open, own, other });
    if (quota === undefined) return undefined;
    const { forming = 0, ending = endingPerForming * forming, samples } = took;
    const ownMs = (samples.get(quota.fault.index) ?? quota.fault.sampleMs) + ending;
    const otherMs = other.phase === 'later' ? forming + sampledMs + ownMs : 0;
    if (clock.now() + ownMs + otherMs <= endBy) return quota;
    isOutOfTime = true;
    return undefined;
  };

  // The neighbours are taking the last planned samples of a fault, which may leave its question open.
  const mayBeNeeded = (): boolean =>
    !isOutOfTime &&
    isAnyArm(state.neighbours, 'sampling') &&
    (needs() ?? [])
      .filter((need) => need.scenario === scenario.name && need.takes === 'sample')
      .some((need) => {
        const quota = quotas.find(({ fault, isOwn }) => fault.index === need.fault && !isOwn);
        return quota !== undefined && (need.isUrgent || reservedBy(state.neighbours, quota) === 0);
      });

  const next = async (own: ArmState, other: ArmState): Promise<SampleRequest | undefined> => {
    if (start === 'if room' && own.phase === 'forming' && other.phase === 'later') {
      const cancel = clock.alarm(WAIT_FOR_ROOM_MS, changes.announce);
      await changes.next().then(cancel);
      if (second.phase === 'later') options.onNoRoom();
    }
    for (enter(own, 'idle'); own.phase === 'idle'; await changes.next()) {
      // A cluster that is still forming would disturb the sample.
      if (other.phase === 'forming') continue;
      const quota = choose(own, other);
      if (quota !== undefined) {
        enter(own, 'sampling', quota.fault.index);
        return { fault: quota.fault.index, pair: takeNumber(state, own, quota) };
      }
      const goesOn = other.phase === 'sampling' || (other.phase === 'idle' && choose(other, own));
      if (!(goesOn || (other.phase === 'idle' && mayBeNeeded())) || needs() === undefined) break;
    }
    enter(own, 'over');
    return undefined;
  };

  const runArm = async (own: ArmState, other: ArmState, onRoom: () => void): Promise<void> => {
    enter(own, 'forming');
    let since = clock.now();
    let releasedAt: number | undefined;
    const key = { scenario: scenario.name, arm: own.arm, pair, seed };
    const trial = await run(key, {
      repeats: scenario.repeats,
      hasRoom: start === 'at once',
      onRoom,
      onCapacity: options.onCapacity,
      next: async () => {
        if (own.phase === 'forming') took.forming = clock.now() - since;
        const request = await next(own, other);
        since = clock.now();
        if (request === undefined) releasedAt = since;
        return request;
      },
      onSample: (sample) => {
        own.sampled.push(sample.fault);
        sampledMs += clock.now() - since;
        took.samples.set(
          sample.fault,
          Math.max(took.samples.get(sample.fault) ?? 0, clock.now() - since),
        );
        options.onSample(sample);
        if (sample.notRecovered !== undefined) enter(own, 'over');
      },
      onActivity: (activity) => options.onActivity(key, activity),
    }).finally(() => enter(own, 'over'));
    if (releasedAt !== undefined) took.ending = clock.now() - releasedAt;
    options.onTrial(trial);
  };

  let beside: Promise<void> | undefined;
  const startSecond = (): void => {
    // Once the first arm has begun to sample alone, a second cluster would disturb it.
    if (start === 'in turn' || beside !== undefined || first.phase !== 'forming') return;
    beside = runArm(second, first, () => {});
    beside.catch(() => 'thrown below, when both runs have ended');
    options.onSideBySide();
  };
  const begun = runArm(first, second, startSecond);
  if (start === 'at once') startSecond();
  await allAfterSettled([begun, begun.catch(() => {}).then(() => beside)]);
  if (isOutOfTime && !quotas.some((quota) => mayDecide(first, quota))) return 'out of time';
  if (beside === undefined && needs() !== undefined) await runArm(second, first, () => {});
  return isOutOfTime ? 'out of time' : 'done';
}

/** Whether a fault would have enough pairs for a verdict, if the other arm took the same samples. */
function mayDecide(first: ArmState, quota: Quota): boolean {
  const count = countOf(first, quota);
  return count > 0 && quota.firstPair + count >= Math.min(MIN_SAMPLES, quota.most);
}
