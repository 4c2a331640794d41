import type { ChangedSetting } from '../../../configuration/changes/settings.ts';
import type { FoundCaveat } from '../../../configuration/warnings/warnings.ts';
import { earliestDetectionMs } from '../../../core/product/prediction.ts';
import { formatMs } from '../../../core/text/duration.ts';
import { type DurabilityChange, losesMore } from '../diff/durability-changes.ts';
import { areUntestable } from '../diff/untestable-settings.ts';
import { type Margin, withMargin } from '../plan/margin.ts';
import type { PredictedTime } from '../plan/predicted-times.ts';
import { formatDurabilityChange } from '../report/format.ts';

/**
 * Faults that the candidate is predicted to detect later, but that end before either arm detects
 * them. Both arms are then down for the whole fault and measure the same, which does not show that
 * the candidate is no worse.
 */
export const hiddenSlowdowns = (
  times: readonly PredictedTime[],
  margin: Margin,
): readonly string[] =>
  times.flatMap(({ scenario, faultIndex, workload, of: { baseline, candidate } }) => {
    if (!('why' in baseline && 'why' in candidate)) return [];
    if (baseline.else === undefined || candidate.else === undefined) return [];
    const [before, after] = [
      earliestDetectionMs(baseline.else),
      earliestDetectionMs(candidate.else),
    ];
    if (after <= withMargin(margin, before)) return [];
    const later = Number.isFinite(after)
      ? `to detect it after ${formatMs(after)}`
      : 'never to detect it';
    return [
      `${scenario}, ${workload}, fault ${faultIndex + 1}: the candidate is predicted ${later} (baseline: after ${formatMs(before)}), but the fault ends sooner, so no run can show the difference`,
    ];
  });

/**
 * Settings that stop the candidate's product from starting in the user's deployment. Runs may still
 * succeed, because their machines use another value, such as their own address.
 */
export const hiddenStartFailures = (caveats: readonly FoundCaveat[]): readonly string[] =>
  caveats
    .filter(({ stops }) => stops)
    .map(({ where, words }) => `${words} (${where}); no run has shown this`);

/**
 * New risks of data loss, unless the settings are already reported as untestable. A few runs
 * without a loss do not rule the risk out.
 */
export const hiddenLosses = (
  durability: readonly DurabilityChange[],
  settings: readonly ChangedSetting[],
): readonly string[] =>
  areUntestable(settings)
    ? []
    : durability
        .filter(losesMore)
        .map((one) => `${formatDurabilityChange(one)}; no run has shown this`);
