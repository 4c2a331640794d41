import { percentAtLeast, percentAtMost } from '../../../judge/statistics/percent.ts';
import { type Html, html } from '../../html/markup.ts';
import { listed } from '../../text/wording.ts';
import { flakyProbability } from '../flakiness.ts';
import { markSigns } from '../marks.ts';
import { rules } from '../rules.ts';
import type { Trend } from '../trend.ts';

/** Explains the marking rules in enough detail to reproduce the marks from the same runs. */
export function rulesSection({ tests }: Trend): Html {
  const { recentValues, earlierValues, comparedValues, driftLevel, driftShare } = rules;
  const { flakyRuns, nightMs } = rules;
  return html`<section id="rules"><h2>How scenarios are marked</h2>
<dl>
<dt>Nightly run</dt><dd>The last run, and all runs that started in the ${nightMs / 3_600_000} hours before it. If two runs of a scenario are ${rules.nightGapMs / 3_600_000} hours apart, the earlier one belongs to an earlier night. A scenario that did not run in this period shows its last result in grey.</dd>
<dt>Setup</dt><dd>Every recorded input of a run except the seed: the fault plan, the assertions, the options and all versions, including those of the configuration and of Blackstart. Results of early releases record fewer inputs.</dd>
<dt><span class="mark flaky">${markSigns.flaky} flaky</span></dt><dd>The scenario both passed and failed within the last ${flakyRuns} runs that have the newest setup. Runs with the verdict unknown, skipped or error are ignored. A deterministic outcome is never marked. A scenario that fails one run in ten is marked after ${flakyRuns} runs with a probability of ${percentAtLeast(flakyProbability(0.1, flakyRuns))}. The failure rate is shown with an exact (Clopper-Pearson) confidence interval. Seeds may differ between runs: replay a failed run to see whether its seed causes the failure.</dd>
<dt><span class="mark slower">${markSigns.slower} slower</span>, <span class="mark faster">${markSigns.faster} faster</span></dt><dd>The last ${listed(recentValues.map(String))} values of a recovery time are each compared with the earlier values (at least ${earlierValues} earlier values, at most ${comparedValues} in total). One of these comparisons must be significant in the exact Wilcoxon-Mann-Whitney test, with Holm’s correction over all ${tests.toLocaleString('en')} tests on this page. So if nothing drifts, the probability of any such mark is at most ${percentAtMost(driftLevel)}. The medians must also differ by more than ${percentAtMost(driftShare)} and by more than their resolution. Only runs with the newest fault plan count. Their versions may differ; dotted lines show where they changed. A recovery that was not observed ranks worse than any observed one. Inconclusive runs are not counted. The test assumes that runs are independent.</dd>
<dt>Failure rate</dt><dd>The share of one night’s runs in which an assertion was violated, of those that passed or failed, with its exact confidence interval. It is marked as higher if it exceeds that of the ${rules.earlierNights} nights before in Fisher’s exact test, with Holm’s correction at ${percentAtMost(rules.rateLevel)}. The rates count every run. For recovery times, any night with more than ${rules.drawnRuns} runs of a scenario is represented by ${rules.sampledRuns} of them, at even intervals.</dd>
<dt>Interval</dt><dd>The confidence interval of the median over the last ${rules.intervalRuns} runs with the newest fault plan. Its ends are order statistics, so its confidence level holds for any distribution.</dd>
</dl></section>`;
}
