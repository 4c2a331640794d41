import type { Scenario } from '../../core/scenario.ts';
import { type DurabilityChange, isOfPartition } from '../durability-changes.ts';
import { type PredictedTime, timeOf } from '../predicted-times.ts';

export interface Foretold {
  readonly scenario: Scenario;
  readonly times: readonly PredictedTime[];
}

/**
 * Those first in which the candidate should do worst, by its files alone: who has changed something for the worse
 * hears of it after a run or two. One that does no harm is held against all of them, in whatever order.
 */
export function mostTellingFirst(
  foretold: readonly Foretold[],
  durability: readonly DurabilityChange[],
): readonly string[] {
  const rank = ({ scenario, times }: Foretold): number => {
    if (times.some(isLonger)) return 0;
    const cuts = scenario.schedule.some(({ fault }) => fault.kind === 'partition');
    if (cuts && durability.some(isOfPartition)) return 1;
    return durability.length > 0 && losesWhatIsNotSafe(scenario) ? 2 : 3;
  };
  return foretold
    .toSorted((one, other) => rank(one) - rank(other))
    .map(({ scenario }) => scenario.name);
}

/** Whether the files foretell that the candidate may take longer, at its best or at its worst. */
export function isLonger({ of }: PredictedTime): boolean {
  const [before, after] = [timeOf(of.baseline), timeOf(of.candidate)];
  return (['minMs', 'maxMs'] as const).some((end) => (after?.[end] ?? 0) > (before?.[end] ?? 0));
}

/** What one machine loses the others have: it takes all of them, or a primary that is cut off and goes on. */
const losesWhatIsNotSafe = ({ schedule }: Scenario): boolean =>
  schedule.some(
    ({ fault, target: { selection, order } }) =>
      (selection.select === 'all' && order.order === 'together') ||
      (fault.kind === 'partition' && selection.select === 'role' && selection.role === 'primary'),
  );
