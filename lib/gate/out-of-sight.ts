import type { FoundCaveat } from '../configuration/caveats.ts';
import type { ChangedSetting } from '../configuration/settings-in.ts';
import { formatMs } from '../core/duration.ts';
import { foundOutMs } from '../core/prediction.ts';
import { areBeyondRuns } from './beyond-runs.ts';
import type { DurabilityChange } from './durability-changes.ts';
import { losesMore } from './known-harm.ts';
import type { PredictedTime } from './predicted-times.ts';
import { durabilityWords } from './report/words.ts';
import { type Margin, withMargin } from './verdict/margin.ts';

/**
 * What should be found out later under the candidate, and by nobody under either before the blow is over: both cost
 * what it lasts, and look the same. That is no evidence of being no worse.
 */
export const outOfSightOf = (times: readonly PredictedTime[], margin: Margin): readonly string[] =>
  times.flatMap(({ scenario, blow, workload, of: { baseline, candidate } }) => {
    if (!('why' in baseline && 'why' in candidate)) return [];
    if (baseline.else === undefined || candidate.else === undefined) return [];
    const [before, after] = [foundOutMs(baseline.else), foundOutMs(candidate.else)];
    if (after <= withMargin(margin, before)) return [];
    const later = Number.isFinite(after)
      ? `be found out after ${formatMs(after)}`
      : 'never be found out';
    return [
      `${scenario}, ${workload}, blow ${blow + 1}: should ${later} instead of after ${formatMs(before)}, and is over before either: no run can show it`,
    ];
  });

/**
 * With what the candidate’s product does not start at its site. Where runs go well all the same, their machines were told
 * something else there, such as an address of their own.
 */
export const unseenStops = (caveats: readonly FoundCaveat[]): readonly string[] =>
  caveats
    .filter(({ stops }) => stops)
    .map(({ where, words }) => `${words} (${where}), and no run has shown it`);

/** What may be lost from now on, unless it is said already that no run shows it. A few runs that lose nothing do not disprove it. */
export const unseenLosses = (
  durability: readonly DurabilityChange[],
  settings: readonly ChangedSetting[],
): readonly string[] =>
  areBeyondRuns(settings)
    ? []
    : durability.filter(losesMore).map((one) => `${durabilityWords(one)}, and no run has shown it`);
