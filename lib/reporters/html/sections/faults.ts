import type { Proof } from '../../../core/history/history.ts';
import { formatMs } from '../../../core/text/duration.ts';
import type { Report } from '../../../core/verdict/report.ts';
import { type FaultFacts, faultsOf } from '../../facts/faults.ts';
import { type FenceFacts, fencesOf } from '../../facts/fences.ts';
import { formatTime } from '../../text/format.ts';
import { faultWords } from '../../text/wording.ts';
import { type Html, html } from '../markup.ts';
import { heldWord } from '../verdict-words.ts';
import { formatLogs, selectLogs } from './logs.ts';

/** Every fault with its target, its proofs, and the service logs around it. */
export function faultSection(report: Report): Html {
  const injections = faultsOf(report.history);
  return html`<section id="faults"><h2>${injections.length === 1 ? 'Fault' : 'Faults'}</h2>
${injections.length === 0 ? html`<p class="empty">No fault was scheduled.</p>` : undefined}
${injections.map(
  (injection) => html`<article class="fault">
<h3><span class="number">${injection.number}</span> ${heading(injection)}</h3>
<p class="soft">${facts(injection)}</p>${injection.note === undefined ? undefined : html`<p><strong>Note:</strong> ${injection.note}</p>`}
${proofTable(injection)}
${formatLogs(selectLogs(report, injection))}
</article>`,
)}${fencesOf(report.history).map(fenceArticle)}</section>`;
}

function fenceArticle(fence: FenceFacts): Html {
  const { by, machine, orderedAt, from, to } = fence;
  const end =
    to === undefined ? 'not switched on again' : `switched on ${formatMs(to - from)} later`;
  return html`<article class="fault">
<h3>${by} fenced ${machine}</h3>
<p class="soft">ordered by the cluster at ${formatTime(orderedAt)} · switched off at ${formatTime(from)} · ${end}</p>
${proofTable(fence)}
</article>`;
}

function heading({ fault, machines, target, from }: FaultFacts): string {
  return from === undefined
    ? `${faultWords(fault).noun} on ${target}: not injected, or not observed`
    : faultWords(fault).done(machines);
}

function facts({ target, fault, settings, lastsMs, from, to }: FaultFacts): string {
  const chosen = Object.entries(settings).map(([name, fact]) => `${name} ${fact}`);
  const words = [
    `fault ${fault}`,
    `target ${target}`,
    ...chosen,
    from === undefined ? undefined : `injected at ${formatTime(from)}`,
    `planned for ${formatMs(lastsMs)}`,
    from === undefined || to === undefined ? undefined : `healed ${formatMs(to - from)} later`,
  ];
  return words.filter((word) => word !== undefined).join(' · ');
}

/** The proofs are folded if all of them hold, and open otherwise. */
function proofTable({ injectedProofs, healedProofs, from, to }: FaultFacts | FenceFacts): Html {
  const proofs = [...injectedProofs, ...healedProofs];
  const holding = proofs.filter(({ holds }) => holds).length;
  const isProven =
    injectedProofs.length > 0 && healedProofs.length > 0 && holding === proofs.length;
  const rows = [
    ...proofRows('injected', from, injectedProofs),
    ...proofRows('healed', to, healedProofs),
  ];
  return html`<details class="proofs"${isProven ? undefined : html` open`}><summary>${heldWord(isProven)} <span>${holding} of ${proofs.length} proofs hold</span> <span class="soft">that the fault was injected and healed</span></summary>
<table class="proofs"><thead><tr><th>Proof</th><th>Statement</th><th>Observed from</th><th>Observed</th><th>Holds</th></tr></thead><tbody>${rows}</tbody></table></details>`;
}

function proofRows(of: string, at: number | undefined, proofs: readonly Proof[]): readonly Html[] {
  if (proofs.length === 0) {
    const why = at === undefined ? 'did not happen' : 'not checked';
    return [
      html`<tr><td>${of}</td><td colspan="3" class="soft">${why}</td><td>${heldWord(false)}</td></tr>`,
    ];
  }
  return proofs.map(
    ({ claim, vantage, observed, holds }) =>
      html`<tr><td>${of}</td><td>${claim}</td><td data-head="observed from">${vantage}</td><td data-head="observed">${observed}</td><td>${heldWord(holds)}</td></tr>`,
  );
}
