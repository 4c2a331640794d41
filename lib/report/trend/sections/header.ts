import { sum } from '../../../core/lists.ts';
import { plural } from '../../../core/text/plural.ts';
import type { VerdictKind } from '../../../core/verdict/verdict.ts';
import { type Html, html } from '../../html/markup.ts';
import { symbols } from '../../text/format.ts';
import { formatInstant } from '../format.ts';
import type { PageContext } from '../links.ts';
import { isMarked, type Row, type Trend } from '../trend.ts';

/**
 * The page header: the period of the latest nightly run, and a filter tile with a count for each
 * verdict.
 */
export function topSection(trend: Trend, { damage }: PageContext): Html {
  const { night, rows, total } = trend;
  return html`<header class="top">
${damageNotice(damage)}
<h1>Blackstart: all runs</h1>
${
  night === undefined
    ? html`<p class="sentence">No run has been stored yet.</p>`
    : html`<p class="sentence">${nightlySummary(trend)}</p>
<p class="soft">Latest nightly run: all runs that started from <time datetime="${night.from}">${formatInstant(night.from)}</time> to <time datetime="${night.until}">${formatInstant(night.until)}</time>. The store holds ${plural(total, 'run')} of ${plural(rows.length, 'scenario')}.</p>
${tiles(rows)}`
}
</header>`;
}

function damageNotice(damage: readonly string[]): Html | undefined {
  if (damage.length === 0) return undefined;
  return html`<p class="notice"><b>Part of the store could not be read:</b> ${damage.slice(0, 5).join('; ')}${damage.length > 5 ? ` and ${damage.length - 5} more` : ''}. The other runs are shown below. Run <code>blackstart trend --rebuild</code> to rebuild the store from the run folders.</p>`;
}

function nightlySummary({ rows }: Trend): string {
  const shown = rows.filter(({ isOfNight }) => isOfNight);
  const runs = sum(shown, (row) => row.shown.length);
  const absent = rows.length - shown.length;
  return [
    `Latest nightly run: ${plural(shown.length, 'scenario')} in ${plural(runs, 'run')}`,
    ...(absent > 0 ? [`${plural(absent, 'scenario')} did not run`] : []),
  ].join('; ');
}

const kinds: readonly VerdictKind[] = ['pass', 'fail', 'unknown', 'skipped', 'error'];

function tiles(rows: readonly Row[]): Html {
  const night = rows.filter(({ isOfNight }) => isOfNight);
  const verdicts = kinds.map((kind) => ({
    kind,
    name: kind,
    sign: symbols[kind],
    count: night.filter(({ whole }) => whole.kind === kind).length,
  }));
  const others = [
    { name: 'changed', sign: '→', count: night.filter(({ was }) => was !== undefined).length },
    { name: 'marked', sign: '⇄', count: rows.filter(isMarked).length },
    { name: 'absent', sign: '○', count: rows.length - night.length },
  ].map((one) => ({ ...one, kind: 'other' }));
  return html`<div class="tiles" role="group" aria-label="Show only">${[...verdicts, ...others].map(
    ({ kind, name, sign, count }) =>
      html`<button type="button" class="tile ${kind}" data-show="${name}" aria-pressed="false"${count === 0 ? html` disabled` : undefined}><b>${count}</b><span><i aria-hidden="true">${sign}</i>${titles[name] ?? name}</span></button>`,
  )}</div>`;
}

const titles: Readonly<Record<string, string>> = { absent: 'not run', marked: 'flaky or drifting' };
