import { percentAtMost } from '../../../judge/statistics/percent.ts';
import { type Html, html } from '../../html/markup.ts';
import type { Rates } from '../rates.ts';
import { scaleOf, size } from './scale.ts';

/** Charts the failure rate of each night as a dash, within a bar for its confidence interval. */
export function rateChart({ nights }: Rates): Html {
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
