import { type Html, html } from '../../html/markup.ts';
import { verdictWord } from '../../html/verdict-words.ts';
import { formatInstant } from '../format.ts';
import { linkToRun, type PageContext } from '../links.ts';
import type { StoredRun } from '../stored-run.ts';

export interface RunTable {
  /** Oldest first. */
  readonly runs: readonly StoredRun[];
  readonly columns: 'with scenario' | 'without';
  /** The parts of the setup that changed since the previous run. */
  readonly changesAt?: (run: StoredRun) => readonly string[];
}

/** A table of runs, newest first, each with its verdict, the reason and a link to its report. */
export function runTable(
  { runs, columns, changesAt = () => [] }: RunTable,
  surroundings: PageContext,
): Html {
  const isWith = columns === 'with scenario';
  return html`<table class="runs"><thead><tr><th>Verdict</th><th>Started</th>${isWith ? html`<th>Scenario</th>` : undefined}<th>Seed</th><th>Reason</th></tr></thead>
<tbody>${runs.toReversed().map((run) => {
    const { verdict, startedAt, scenario, seed, because } = run.results;
    const changes = changesAt(run);
    const changed =
      changes.length === 0
        ? undefined
        : html`<span class="meaning">setup changed: ${changes.join(', ')}</span>`;
    return html`<tr><td>${verdictWord(verdict)}</td><td>${linkToRun(run, formatInstant(startedAt), surroundings)}</td>${isWith ? html`<td>${scenario}</td>` : undefined}<td data-head="seed">${seed}</td><td>${because}${changed}</td></tr>
`;
  })}</tbody></table>`;
}
