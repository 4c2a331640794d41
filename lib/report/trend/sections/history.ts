import { plural } from '../../../core/text/plural.ts';
import { formatRateInterval } from '../../../judge/statistics/format-rate.ts';
import { formatTrialSummary } from '../../../judge/statistics/format-summary.ts';
import { percentAtMost } from '../../../judge/statistics/percent.ts';
import { type Html, html } from '../../html/markup.ts';
import { verdictWord } from '../../html/verdict-words.ts';
import type { SeriesWithDrift } from '../cell.ts';
import { type ChartRuns, chartOf } from '../chart/chart.ts';
import { legendShape } from '../chart/point.ts';
import { scaleOf, size } from '../chart/scale.ts';
import { describeDrift } from '../format.ts';
import { hrefOf, type PageContext } from '../links.ts';
import { markBadges, markSigns, marksOfAll } from '../marks.ts';
import type { Rates } from '../rates.ts';
import { rules } from '../rules.ts';
import type { Point } from '../series.ts';
import { differences, setupOf } from '../setup.ts';
import type { StoredRun } from '../stored-run.ts';
import { isMarked, type Row, type Trend } from '../trend.ts';
import { idOf } from './matrix.ts';
import { runTable } from './run-table.ts';

/** Each scenario's recovery times across runs. Flaky and drifting scenarios are expanded. */
export function historySection({ rows }: Trend, surroundings: PageContext): Html {
  return html`<section id="histories"><h2>Recovery times across runs</h2>
${legend}
${rows.map((row) => history(row, surroundings))}
</section>`;
}

const legend: Html = html`<ul class="legend">
<li>${legendShape('pass')} within the limit</li>
<li>${legendShape('fail')} over the limit</li>
<li>${legendShape('measured')} no assertion</li>
<li>${legendShape('doubtful')} inconclusive, not counted</li>
<li>${legendShape('censored')} at least this long (the recording or the fault ended first)</li>
<li>${legendShape('missing')} unknown</li>
<li><svg class="chart wide" viewBox="0 0 34 14"><rect class="interval" x="1" y="2" width="32" height="10"/><line class="median" x1="1" x2="33" y1="7" y2="7"/></svg> median and confidence interval</li>
<li><svg class="chart wide" viewBox="0 0 34 14"><line class="bound" x1="1" x2="33" y1="7" y2="7"/></svg> limit</li>
<li><svg class="chart wide" viewBox="0 0 34 14"><line class="change" x1="17" x2="17" y1="0" y2="14"/></svg> setup changed</li>
</ul>`;

function history(row: Row, surroundings: PageContext): Html {
  const { scenario, title, whole, cells, sampled, total, series, rates } = row;
  const marks = marksOfAll(whole, cells);
  const drawn = sampled.slice(-rules.drawnRuns);
  const changes = changesOf(drawn);
  const drawing = { runs: drawn, changes: [...changes.keys()].map((run) => drawn.indexOf(run)) };
  return html`<details class="history" id="${idOf(scenario)}"${isMarked(row) ? html` open` : undefined} data-pages="${pagesOf(drawn, surroundings)}">
<summary><b class="name">${scenario}</b> ${whole.kind === undefined ? undefined : verdictWord(whole.kind)} ${markBadges(marks)}<span class="soft">${plural(total, 'run')}</span></summary>
<p>${title}</p>
${marks.map(({ kind, because }) => html`<p class="because"><b class="mark ${kind}"><span aria-hidden="true">${markSigns[kind]}</span></b> ${because}.</p>`)}
<p class="soft">Last ${rules.flakyRuns} passed or failed runs with the newest setup: failed in ${formatRateInterval(whole.steadiness.failed)}.</p>
${rateRow(rates)}
${series.length === 0 ? html`<p class="empty">No recovery time was measured.</p>` : undefined}
${series.map((one) => seriesRow(one, drawing))}
<h3>Last runs</h3>
${runTable({ runs: drawn.slice(-rules.flakyRuns), columns: 'without', changesAt: (run) => changes.get(run) ?? [] }, surroundings)}
</details>
`;
}

/** With one run in each night, a rate for each night says nothing. */
function rateRow(rates: Rates): Html | undefined {
  if (rates.nights.every(({ failed }) => failed.n <= 1)) return undefined;
  const text = `latest night: ${formatRateInterval(rates.latest)}; the ${rules.earlierNights} nights before: ${formatRateInterval(rates.earlier)}`;
  return html`<div class="series"><div><b class="name">failure rate</b> by night, with its confidence interval<span class="meaning">${text}</span></div>${rateChart(rates)}</div>`;
}

function seriesRow(series: SeriesWithDrift, drawing: ChartRuns): Html {
  const { measure, subject, summary, drift, points } = series;
  const text =
    drift === undefined
      ? formatTrialSummary(summary)
      : `${formatTrialSummary(summary)}; ${describeDrift(drift)}`;
  const drawn = points.some(isWorthDrawing) ? chartOf(series, drawing) : undefined;
  return html`<div class="series"><div><b class="name">${measure}</b> ${subject}<span class="meaning">${text}</span></div>${drawn}</div>
`;
}

/** Charts the failure rate of each night as a dash, within a bar for its confidence interval. */
function rateChart({ nights }: Rates): Html {
  const decided = nights.filter(({ failed }) => failed.n > 0);
  const top = Math.max(0.001, ...decided.map(({ failed }) => failed.upper));
  // The scale has a top of at least 1, so the rates are drawn in thousandths.
  const { x, y } = scaleOf(decided.length, [1_000 * top]);
  const { width, height, left } = size;
  const barWidth = Math.max(1, Math.min(10, x(1) - x(0)));
  const bars = decided.map(
    ({ failed: { lower, upper } }, index) => `M${x(index)} ${y(1_000 * lower)}V${y(1_000 * upper)}`,
  );
  const dashes = decided.map(
    ({ failed: { failures, n } }, index) => `M${x(index)} ${y((1_000 * failures) / n)}m0-.8v1.6`,
  );
  const since = new Date(decided[0]?.startedAt ?? 0).toISOString().slice(0, 10);
  return html`<svg class="chart" viewBox="0 0 ${width} ${height}" role="img" aria-label="failure rate in ${decided.length} nights since ${since}"><title>${decided.length} nights since ${since}</title>
<line class="axis" x1="${left}" x2="${width}" y1="${y(0)}" y2="${y(0)}"/><text class="tick" x="${left - 5}" y="${y(0) + 4}">0</text><text class="tick" x="${left - 5}" y="${y(1_000 * top) + 4}">${percentAtMost(top)}</text>
<path class="rate-interval" stroke-width="${barWidth}" d="${bars.join('')}"/><path class="rate" stroke-width="${barWidth}" d="${dashes.join('')}"/>
</svg>`;
}

/** A series without any downtime needs no chart. */
const isWorthDrawing = ({ finding }: Point): boolean =>
  finding.status !== 'known' || finding.value !== 0;

/** The runs whose setup differs from that of the previous run, with the names of the changes. */
function changesOf(runs: readonly StoredRun[]): ReadonlyMap<StoredRun, readonly string[]> {
  const setups = runs.map(setupOf);
  return new Map(
    runs.flatMap((run, index) => {
      const [before, setup] = [setups[index - 1], setups[index]];
      const names = before && setup ? differences(before, setup) : [];
      return names.length === 0 ? [] : [[run, names] as const];
    }),
  );
}

/** The link targets of a chart's points, in order; `-` if the run's folder was removed. */
const pagesOf = (runs: readonly StoredRun[], { hasPage }: PageContext): string =>
  runs.map(({ folder }) => (hasPage(folder) ? hrefOf(folder) : '-')).join(' ');
