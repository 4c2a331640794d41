import { formatMs, seconds } from '../core/duration.ts';
import type { Prediction } from '../core/prediction.ts';
import type { Scenario } from '../core/scenario.ts';
import type { Predicted } from './plan/plan-sampling.ts';
import { type PredictedTime, timeOf } from './predicted-times.ts';
import { type Margin, withMargin } from './verdict/margin.ts';

/** Beyond it a pair of runs would take most of a gate's time. */
export const LONGEST_MS = seconds(180);

/** By which a candidate that waits for the end of the blow is clearly late. */
const CLEARLY_MS = seconds(3);

/** One blow of a scenario, by itself. */
export interface FittedBlow {
  readonly scenario: Scenario;
  /** The name of the scenario that it is from. */
  readonly from: string;
}

/**
 * The blow that shows soonest that the candidate is slower, made to fit the baseline: it lasts until that has
 * recovered, and what is foretold of that is its bound. A scenario's blows fit its own files. With a site's longer
 * timers they are over before either arm notices, or both break the bound.
 */
export function fittedBlow(all: readonly Predicted[], margin: Margin): FittedBlow | undefined {
  const [first] = all
    .flatMap(({ scenario, times }) => times.flatMap((time) => slowerIn(scenario, time, margin)))
    .toSorted((one, other) => +other.isApart - +one.isApart || one.boundMs - other.boundMs);
  return first && { from: first.scenario.name, scenario: aloneOf(first) };
}

/** No faster at its best, and slower at its worst. */
export const isSlower = (before: Prediction, after: Prediction, margin: Margin): boolean =>
  after.minMs >= before.minMs && after.maxMs > withMargin(margin, before.maxMs);

interface Slower {
  readonly scenario: Scenario;
  readonly time: PredictedTime;
  /** The baseline at its worst, with the margin. */
  readonly boundMs: number;
  /** Whether the candidate should be beyond that at its best. */
  readonly isApart: boolean;
}

function slowerIn(scenario: Scenario, time: PredictedTime, margin: Margin): readonly Slower[] {
  const [before, after] = [timeOf(time.of.baseline), timeOf(time.of.candidate)];
  if (before === undefined || after === undefined || !isSlower(before, after, margin)) return [];
  const boundMs = Math.ceil(withMargin(margin, before.maxMs));
  const isApart = after.minMs > boundMs;
  const isShort = (scenario.schedule[time.blow]?.fault.lastsMs ?? 0) < boundMs;
  return boundMs <= LONGEST_MS && (isApart || isShort)
    ? [{ scenario, time, boundMs, isApart }]
    : [];
}

const aloneOf = ({ scenario, time: { blow, workload }, boundMs }: Slower): Scenario => ({
  ...aloneFor(scenario, blow, boundMs),
  expect: [{ measure: 'rto.all', atMost: boundMs, workload }],
});

/** One blow of a scenario, by its position, for clearly longer than so many ms. */
export function aloneFor(scenario: Scenario, blow: number, boundMs: number): Scenario {
  const lastsMs = seconds(Math.ceil((boundMs + CLEARLY_MS) / 1_000));
  return {
    ...scenario,
    name: `${scenario.name}-blow-${blow + 1}`,
    title: `Blow ${blow + 1} of ${scenario.name} (${scenario.schedule[blow]?.fault.kind}) alone, for ${formatMs(lastsMs)}: longer than the baseline should need`,
    schedule: scenario.schedule
      .slice(blow, blow + 1)
      .map((one) => ({ ...one, when: { atMs: 0 }, fault: { ...one.fault, lastsMs } })),
  };
}
