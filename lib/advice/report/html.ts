import { relative } from 'node:path';
import { readAssets } from '../../reporters/html/assets.ts';
import { documentOf } from '../../reporters/html/document.ts';
import { type Html, html } from '../../reporters/html/markup.ts';
import type { WrittenAdvice } from '../write-advice.ts';
import {
  type AdviceReport,
  adviceSentence,
  changeWords,
  doubtWords,
  dropped,
  kept,
  savingWords,
} from './words.ts';

/** Advice as a page in the folder of its run: what should be saved, beside what a gate has shown. */
export function adviceHtml(report: AdviceReport, folder: string): string {
  const section = (title: string) => (advice: WrittenAdvice) =>
    changeSection(`${title}${changeWords(advice)}`, advice, folder);
  return documentOf({
    style: readAssets().style,
    title: `advice: ${report.scenario}`,
    body: html`<section><h1>${adviceSentence(report)}</h1>${doubtWords(report).map((words) => html`<p>${words}</p>`)}
<p class="soft">${report.scenario}, run <a href="report.html">${report.run}</a></p></section>
${kept(report).map(section(''))}${dropped(report).map(section('Not kept: '))}`,
  });
}

function changeSection(title: string, advice: WrittenAdvice, folder: string): Html {
  const { savings, proven, risk, source, patch } = advice;
  const shown =
    proven &&
    html`${proven.because} (<a href="${relative(folder, proven.page)}">the gate’s page</a>)`;
  return html`<section><h2>${title}</h2>
<p><b>Should save</b> ${savings.map(savingWords).join('. And ')}.</p>
<p><b>Shown:</b> ${shown ?? 'nothing yet: no gate has tried it.'}</p>
<p><b>Risks:</b> ${risk} <span class="soft">Source: ${source}</span></p>
<pre style="white-space:pre-wrap;overflow-wrap:anywhere">${patch}</pre>
<p class="soft">Whole files: ${relative(folder, advice.folder)}</p></section>`;
}
