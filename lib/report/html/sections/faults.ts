import { formatMs } from '../../../core/text/duration.ts';
import { nounFor } from '../../../core/text/wording.ts';
import type { Proof } from '../../../history/format/fault-events.ts';
import { placeOfResult, type StepResult } from '../../../history/step-result.ts';
import type { Report } from '../../../judge/verdict/report.ts';
import { describeRepeat } from '../../../model/scenario/schedule.ts';
import { isStep } from '../../../model/scenario/step.ts';
import { entriesOf, type FaultFacts } from '../../facts/faults.ts';
import { type FenceFacts, fencesOf } from '../../facts/fences.ts';
import { whatWasDone } from '../../text/fault-sentence.ts';
import { formatTime } from '../../text/format.ts';
import { faultPhrases } from '../../text/wording.ts';
import { type Html, html } from '../markup.ts';
import { heldWord } from '../verdict-words.ts';
import { formatLogs, selectLogs } from './logs.ts';

/** Every fault with its target, its proofs, and the service logs around it. */
export function faultSection(report: Report): Html {
  const injections = entriesOf(report.history);
  const hasSteps = report.history.header.setup ?? injections.find(({ fault }) => isStep(fault));
  const title = hasSteps ? 'Faults and steps' : nounFor(injections.length, 'Fault');
  return html`<section id="faults"><h2>${title}</h2>
${setupArticles(report)}${injections.length === 0 ? html`<p class="empty">No fault was scheduled.</p>` : undefined}
${injections.map(
  (injection) => html`<article class="fault">
<h3><span class="number">${injection.number}</span> ${heading(injection)}</h3>
<p class="soft">${facts(injection)}</p>${injection.note === undefined ? undefined : html`<p><strong>Note:</strong> ${injection.note}</p>`}
${injection.results.map(resultOf)}${proofTable(injection)}
${formatLogs(selectLogs(report, injection))}
</article>`,
)}${fencesOf(report.history).map(fenceArticle)}</section>`;
}

function setupArticles({ history: { header, events } }: Report): readonly Html[] {
  const results = events.of('phase').flatMap(({ setup = [] }) => setup);
  return (header.setup ?? []).map(({ fault, settings, target }, index) => {
    const parts = [`step ${fault}`, `target ${target}`, ...settingTexts(settings)];
    return html`<article class="fault">
<h3>Setup step ${index + 1}</h3>
<p class="soft">${parts.join(' · ')}</p>
${results[index]?.map(resultOf)}
</article>`;
  });
}

/** The output is folded, unless the step failed. */
function resultOf(result: StepResult): Html {
  const { failure, exitCode, output } = result;
  const text = failure ?? (exitCode === undefined ? 'done' : `exit code ${exitCode}`);
  const line = html`${placeOfResult(result)}: ${failure === undefined ? text : html`<strong>failed: ${text}</strong>`}`;
  if (output === undefined) return html`<p>${line}</p>`;
  return html`<details${failure === undefined ? undefined : html` open`}><summary><span>${line}</span> <span class="soft">output</span></summary><pre tabindex="0">${output}</pre></details>`;
}

const settingTexts = (settings: FaultFacts['settings']): readonly string[] =>
  Object.entries(settings).map(([name, fact]) => `${name} ${fact}`);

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

function heading(injection: FaultFacts): string {
  const { fault, target, from } = injection;
  return from === undefined
    ? `${faultPhrases(fault).noun} on ${target}: not injected, or not observed`
    : whatWasDone(injection);
}

function facts({ target, fault, settings, lastsMs, repeat, from, to }: FaultFacts): string {
  const [what, began, ended] = isStep(fault)
    ? ['step', 'started', 'ended']
    : ['fault', 'injected', 'healed'];
  const parts = [
    `${what} ${fault}`,
    `target ${target}`,
    ...settingTexts(settings),
    from === undefined ? undefined : `${began} at ${formatTime(from)}`,
    isStep(fault) ? undefined : `planned for ${formatMs(lastsMs)}${describeRepeat(repeat)}`,
    from === undefined || to === undefined ? undefined : `${ended} ${formatMs(to - from)} later`,
  ];
  return parts.filter((word) => word !== undefined).join(' · ');
}

/** The proofs are folded if all of them hold, and open otherwise. */
function proofTable(facts: FaultFacts | FenceFacts): Html {
  const { injectedProofs, healedProofs, from, to } = facts;
  const ofStep = 'fault' in facts && isStep(facts.fault);
  const proofs = [...injectedProofs, ...healedProofs];
  const holding = proofs.filter(({ holds }) => holds).length;
  const isProven =
    injectedProofs.length > 0 && healedProofs.length > 0 && holding === proofs.length;
  const rows = [
    ...proofRows(ofStep ? 'started' : 'injected', from, injectedProofs),
    ...proofRows(ofStep ? 'ended' : 'healed', to, healedProofs),
  ];
  return html`<details class="proofs"${isProven ? undefined : html` open`}><summary>${heldWord(isProven)} <span>${holding} of ${proofs.length} proofs hold</span> <span class="soft">that the ${ofStep ? 'step was carried out' : 'fault was injected and healed'}</span></summary>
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
    ({ statement, observedFrom, observed, holds }) =>
      html`<tr><td>${of}</td><td>${statement}</td><td data-head="observed from">${observedFrom}</td><td data-head="observed">${observed}</td><td>${heldWord(holds)}</td></tr>`,
  );
}
