import type { VerdictKind } from '../../../core/verdict/verdict.ts';
import { type Html, html } from '../../html/markup.ts';
import { verdictWord } from '../../html/verdict-words.ts';
import { symbols } from '../../text/format.ts';
import { describeWorseRate, formatInstant } from '../format.ts';
import { linkToRun, type PageContext } from '../links.ts';
import { markBadges, markSigns, marksOfAll } from '../marks.ts';
import { isMarked, type Row, type Trend } from '../trend.ts';
import { idOf } from './matrix.ts';

/**
 * Lists the scenarios that did not pass in the latest nightly run, changed their verdict, or are
 * flaky or drifting. Each entry gives the reason and the replay command.
 */
export function attentionSection({ rows }: Trend, surroundings: PageContext): Html | undefined {
  if (rows.length === 0) return undefined;
  const wanted = rows.filter((row) => isMarked(row) || needsAttention(row)).toSorted(byUrgency);
  const [first, later] = [wanted.filter(isNew), wanted.filter((row) => !isNew(row))];
  return html`<section id="attention"><h2>Needs attention</h2>
${wanted.length === 0 ? html`<p>Nothing. Every scenario of the latest nightly run passed, and none is flaky or drifting.</p>` : undefined}
${first.length === 0 ? undefined : html`<h3>New, changed since the previous run, flaky or drifting: ${first.length}</h3>${list(first, surroundings)}`}
${later.length === 0 ? undefined : html`<details><summary>Unchanged since the previous run: ${later.length}</summary>${list(later, surroundings)}</details>`}
</section>`;
}

const needsAttention = ({ whole, was, isOfNight }: Row): boolean =>
  isOfNight && (whole.kind !== 'pass' || was !== undefined);

/** Whether the row has something that the previous nightly report did not show. */
const isNew = (row: Row): boolean =>
  row.was !== undefined || isMarked(row) || row.total === row.shown.length;

const urgency: readonly (VerdictKind | undefined)[] = ['fail', 'error', 'unknown', 'skipped'];

function byUrgency(one: Row, other: Row): number {
  const place = ({ whole: { kind } }: Row) =>
    urgency.includes(kind) ? urgency.indexOf(kind) : urgency.length;
  return place(one) - place(other);
}

/** How many marks an entry lists. The rest are in the scenario's details. */
const MARKS_LISTED = 3;

const list = (rows: readonly Row[], surroundings: PageContext): Html =>
  html`<ul class="attention">${rows.map((row) => item(row, surroundings))}</ul>`;

function item({ scenario, shown, whole, cells, was, rates }: Row, surroundings: PageContext): Html {
  const worst = shown.findLast(({ results }) => results.verdict === whole.kind);
  if (worst === undefined) return html``;
  const { results } = worst;
  const marks = marksOfAll(whole, cells);
  return html`<li>${verdictWord(results.verdict)} <a href="#${idOf(scenario)}"><b class="name">${scenario}</b></a>${was === undefined ? undefined : html` <span class="was">was ${symbols[was]} ${was}</span>`} ${markBadges(marks)}
<span class="why">${results.because}</span>
${rates.worse === 'higher rate' ? html`<span class="why"><span aria-hidden="true">${markSigns.slower}</span> ${describeWorseRate(rates)}</span>` : undefined}
${marks.slice(0, MARKS_LISTED).map(({ kind, because }) => html`<span class="why"><span aria-hidden="true">${markSigns[kind]}</span> ${because}</span>`)}
${marks.length > MARKS_LISTED ? html`<span class="why">and ${marks.length - MARKS_LISTED} more</span>` : undefined}
${results.hint === undefined ? undefined : html`<span class="why"><b>What to do:</b> ${results.hint}</span>`}
<span class="again">${linkToRun(worst, `report of ${formatInstant(results.startedAt)}`, surroundings)} · <code>${results.replay}</code></span></li>
`;
}
