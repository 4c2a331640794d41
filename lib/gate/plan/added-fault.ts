import { formatMs, seconds } from '../../core/text/duration.ts';
import type { Prediction } from '../../model/product/prediction.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { type Margin, withMargin } from './margin.ts';
import { type PredictedTime, timeOf } from './predicted-times.ts';
import type { Predicted } from './sampling.ts';

/**
 * The longest time limit for an added fault. With a longer one, a pair of runs would take most of a
 * gate's time.
 */
export const MAX_LIMIT_MS = seconds(180);

/**
 * The fault outlasts the limit by this much, so that a candidate that recovers only when the fault
 * ends clearly exceeds it.
 */
const EXTRA_DURATION_MS = seconds(3);

/** One fault of a scenario, as a scenario of its own. */
export interface AddedFault {
  readonly scenario: Scenario;
  /** The name of the original scenario. */
  readonly from: string;
}

/**
 * Picks the fault that shows a slower candidate soonest, and adapts it to the baseline: it lasts
 * until the baseline has recovered, and its limit is the baseline's predicted recovery time plus
 * the margin.
 *
 * A scenario's faults are sized for its own files. With a deployment's longer timers, they end
 * before either arm detects them, or both arms exceed the limit.
 */
export function addedFault(all: readonly Predicted[], margin: Margin): AddedFault | undefined {
  const [first] = all
    .flatMap(({ scenario, times }) => times.flatMap((time) => slowerIn(scenario, time, margin)))
    .toSorted((one, other) => +other.isApart - +one.isApart || one.limitMs - other.limitMs);
  return first && { from: first.scenario.name, scenario: scenarioFor(first) };
}

/**
 * Whether the candidate's best case is no faster, and its worst case is slower by more than the
 * margin.
 */
export const isSlower = (before: Prediction, after: Prediction, margin: Margin): boolean =>
  after.minMs >= before.minMs && after.maxMs > withMargin(margin, before.maxMs);

interface Slower {
  readonly scenario: Scenario;
  readonly time: PredictedTime;
  /** The baseline's worst case plus the margin. */
  readonly limitMs: number;
  /** Whether even the candidate's best case is predicted to exceed `limitMs`. */
  readonly isApart: boolean;
}

function slowerIn(scenario: Scenario, time: PredictedTime, margin: Margin): readonly Slower[] {
  const [before, after] = [timeOf(time.of.baseline), timeOf(time.of.candidate)];
  if (before === undefined || after === undefined || !isSlower(before, after, margin)) return [];
  const limitMs = Math.ceil(withMargin(margin, before.maxMs));
  const isApart = after.minMs > limitMs;
  const isShort = (scenario.schedule[time.faultIndex]?.fault.lastsMs ?? 0) < limitMs;
  return limitMs <= MAX_LIMIT_MS && (isApart || isShort)
    ? [{ scenario, time, limitMs, isApart }]
    : [];
}

function scenarioFor({ scenario, time: { faultIndex, workload }, limitMs }: Slower): Scenario {
  const single = singleFaultScenario(scenario, faultIndex, limitMs);
  return {
    ...single,
    // The fault ends as soon as clients are served again, because only the failover is measured.
    schedule: single.schedule.map((one) =>
      one.target.order.order === 'together' ? { ...one, until: 'served' } : one,
    ),
    expect: [{ measure: 'rto.all', atMost: limitMs, workload }],
  };
}

/** A scenario with only the fault at this index, which lasts clearly longer than `limitMs`. */
export function singleFaultScenario(
  scenario: Scenario,
  injection: number,
  limitMs: number,
): Scenario {
  const lastsMs = seconds(Math.ceil((limitMs + EXTRA_DURATION_MS) / 1_000));
  return {
    ...scenario,
    name: `${scenario.name}-fault-${injection + 1}`,
    title: `Only fault ${injection + 1} of ${scenario.name} (${scenario.schedule[injection]?.fault.kind}), for ${formatMs(lastsMs)}: longer than the baseline should need to recover`,
    schedule: scenario.schedule
      .slice(injection, injection + 1)
      .map(({ until: _, repeat: __, ...one }) => ({
        ...one,
        when: { atMs: 0 },
        fault: { ...one.fault, lastsMs },
      })),
  };
}
