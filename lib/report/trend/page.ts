import { readFileSync } from 'node:fs';
import { plural } from '../../core/text/plural.ts';
import { documentOf } from '../html/document.ts';
import { type Html, html } from '../html/markup.ts';
import { symbols } from '../text/format.ts';
import type { PageContext } from './links.ts';
import { rules } from './rules.ts';
import { attentionSection } from './sections/attention.ts';
import { topSection } from './sections/header.ts';
import { historySection } from './sections/history.ts';
import { matrixSection } from './sections/matrix.ts';
import { rulesSection } from './sections/rules.ts';
import { runTable } from './sections/run-table.ts';
import { type Trend, verdictOf } from './trend.ts';

/**
 * The trend as one self-contained HTML page. It loads no other resource, and links to each run's
 * report.
 */
export function trendPage(trend: Trend, surroundings: PageContext): string {
  const kind = verdictOf(trend);
  const last = trend.rows.length === 0 ? 'No runs' : `${symbols[kind]} ${kind}: latest nightly run`;
  return documentOf({
    title: `${last} (Blackstart)`,
    style: style(),
    script: read('client/page.js'),
    body: html`${topSection(trend, surroundings)}
${trend.rows.length === 0 ? undefined : sections(trend, surroundings)}`,
  });
}

function sections(trend: Trend, surroundings: PageContext): Html {
  const runs = trend.runs.slice(-rules.listedRuns);
  const all = plural(trend.total, 'run');
  const which =
    runs.length < trend.total ? `The newest ${runs.length.toLocaleString('en')} of ${all}` : all;
  return html`${matrixSection(trend, surroundings)}
${attentionSection(trend, surroundings)}
${historySection(trend, surroundings)}
<section id="runs"><h2>All runs</h2>
<details><summary>${which}, the newest first</summary>
${runTable({ runs, columns: 'with scenario' }, surroundings)}
</details></section>
${rulesSection(trend)}`;
}

/** Style sheets shared with the report of a single run. */
const shared = ['colours', 'page', 'summary', 'tables', 'print'];
const own = ['matrix', 'lists', 'histories', 'phone', 'paper'];

const style = (): string =>
  [
    ...shared.map((name) => read(`../html/style/${name}.css`)),
    ...own.map((name) => read(`style/${name}.css`)),
  ].join('\n');

const read = (path: string): string => readFileSync(`${import.meta.dirname}/${path}`, 'utf8');
