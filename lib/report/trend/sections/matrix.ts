import { formatRateInterval } from '../../../judge/statistics/format-rate.ts';
import { type Html, html } from '../../html/markup.ts';
import { verdictWord } from '../../html/verdict-words.ts';
import { symbols } from '../../text/format.ts';
import type { Cell } from '../cell.ts';
import { describeRun, formatInstant, shortFinding } from '../format.ts';
import { hrefOf, type PageContext } from '../links.ts';
import { markBadges, marksOf, marksOfWhole } from '../marks.ts';
import { rules } from '../rules.ts';
import type { StoredRun } from '../stored-run.ts';
import { isMarked, type Row, type Trend } from '../trend.ts';

/**
 * The matrix of scenarios and systems, with the verdicts and downtimes of the latest nightly run.
 */
export function matrixSection(trend: Trend, surroundings: PageContext): Html {
  const { rows, systems } = trend;
  return html`<section id="matrix"><h2>Scenarios by system</h2>
<p class="soft">Each cell shows the worst result of the latest nightly run: the verdict of the assertions about that system, and its longest time to full recovery (<span class="name">rto.all</span>). Small squares are a scenario's last ${rules.flakyRuns} runs, the newest on the right.</p>
<p class="filter"><label>Filter <input type="search" id="filter" placeholder="scenario, system or reason" autocomplete="off"></label> <span id="filtered" role="status"></span></p>
<div class="scroll" tabindex="0" role="region" aria-label="Matrix">
<table class="matrix">
<thead><tr><th scope="col">Scenario</th><th scope="col">Verdict</th>${systems.map((system) => html`<th scope="col">${system}</th>`)}</tr></thead>
${[...Map.groupBy(rows, ({ topology }) => topology)].map(
  ([
    topology,
    own,
  ]) => html`<tbody><tr class="group"><th scope="rowgroup" colspan="${systems.length + 2}">${topology}</th></tr>
${own.map((row) => rowOf(row, systems, surroundings))}</tbody>
`,
)}</table></div>
</section>`;
}

function rowOf(row: Row, systems: readonly string[], surroundings: PageContext): Html {
  const { scenario, title, whole, cells, runs } = row;
  return html`<tr class="row${row.isOfNight ? '' : ' absent'}" data-show="${showsUnder(row)}">
<th scope="row"><a class="scenario" href="#${idOf(scenario)}" title="${title}">${scenario}</a>
<span class="strip">${runs.slice(-rules.flakyRuns).map((run) => square(run, surroundings))}</span></th>
<td class="verdict">${verdictOf(row)}${markBadges(marksOfWhole(whole, cells))}</td>
${systems.map((system) => {
  const cell = cells.find((one) => one.system === system);
  return cell === undefined ? html`<td class="none"></td>` : cellOf(cell, system);
})}
</tr>
`;
}

/** The HTML id of a scenario's details. */
export const idOf = (scenario: string): string => `scenario-${scenario}`;

/** The tiles that show this row. */
function showsUnder(row: Row): string {
  if (!row.isOfNight) return isMarked(row) ? 'absent marked' : 'absent';
  const { whole, was } = row;
  return [whole.kind, was && 'changed', isMarked(row) && 'marked'].filter(Boolean).join(' ');
}

function verdictOf({ whole, was, isOfNight, shown, rates: { latest } }: Row): Html {
  const { kind, runs, of } = whole;
  const share = of > 1 ? html`<span class="share">${runs} of ${of} runs</span>` : undefined;
  const rate =
    latest.n > rules.flakyRuns
      ? html`<span class="share">failed in ${formatRateInterval(latest)}</span>`
      : undefined;
  const change =
    was === undefined ? undefined : html`<span class="was">was ${symbols[was]} ${was}</span>`;
  const at = shown.at(-1)?.results.startedAt ?? '';
  const age = isOfNight
    ? undefined
    : html`<span class="was">○ not run; last ${formatInstant(at)}</span>`;
  return html`${kind === undefined ? undefined : verdictWord(kind)}${rate ?? share}${change}${age}`;
}

function cellOf(cell: Cell, system: string): Html {
  const { kind, reading, isInconclusive } = cell;
  const number = reading === undefined ? '' : shortFinding(reading);
  const sign = kind === undefined ? '·' : symbols[kind];
  const text = `${system}: ${kind ?? 'no assertion'}${isInconclusive ? ', inconclusive' : ''}`;
  return html`<td class="cell ${kind ?? 'nothing'}" data-head="${system}"><span class="found"><span class="sign" role="img" aria-label="${text}" title="${text}">${sign}</span> <span class="number">${number}${isInconclusive && number !== '' ? '?' : ''}</span></span>${markBadges(marksOf(cell))}</td>`;
}

/**
 * One run in the strip of recent runs. It is not focusable: keyboard and phone users find the same
 * links in the details.
 */
function square(run: StoredRun, { hasPage }: PageContext): Html {
  const { verdict } = run.results;
  const text = describeRun(run);
  return hasPage(run.folder)
    ? html`<a class="square ${verdict}" tabindex="-1" href="${hrefOf(run.folder)}" title="${text}">${symbols[verdict]}</a>`
    : html`<span class="square ${verdict}" title="${text} (its folder was removed)">${symbols[verdict]}</span>`;
}
