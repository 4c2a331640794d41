import { symbols } from '../text/format.ts';
import { readAssets } from './assets.ts';
import { documentOf } from './document.ts';
import { type Html, html } from './markup.ts';

export interface WithoutHistory {
  /** Name of the run's folder. */
  readonly run: string;
  /** What is wrong with the history, in words. */
  readonly because: string;
  readonly files: readonly { readonly name: string; readonly bytes: number }[];
}

/** The page of a run whose history is missing or unreadable. It says so, and reports no result. */
export function pageWithoutHistory({ run, because, files }: WithoutHistory): string {
  return documentOf({
    ...readAssets(),
    title: `${symbols.unknown} no history: ${run}`,
    body: html`<header class="summary unknown">
<p class="notice"><b>There is no history of this run:</b> ${because}.</p>
<div class="badge"><b aria-hidden="true">${symbols.unknown}</b><span>unknown</span></div>
<div class="story">
<h1>${run}</h1>
<p class="sentence">What happened in this run is not known.</p>
<p class="because">A report is made from <code>history.jsonl</code> alone, so no result can be shown. If the file was moved, put it back and run <code>blackstart report</code>.</p>
</div>
</header>
<section id="files"><h2>Files in the folder</h2>
${files.length === 0 ? html`<p class="empty">Nothing.</p>` : fileTable(files)}
</section>`,
  });
}

function fileTable(files: WithoutHistory['files']): Html {
  return html`<table><thead><tr><th scope="col">File</th><th scope="col">Bytes</th></tr></thead>
<tbody>${files.map(({ name, bytes }) => html`<tr><td>${name}</td><td data-head="bytes">${bytes.toLocaleString('en')}</td></tr>`)}</tbody></table>`;
}
