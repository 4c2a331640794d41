import { UsageError } from '../../core/errors/errors.ts';
import { formatMs } from '../../core/text/duration.ts';
import type { History } from '../../history/events.ts';
import type { Assertion } from '../../history/format/assertion.ts';
import { formatValue } from './format-value.ts';
import { decide, type Gap, rulesOutPass } from './gap.ts';
import { gapsOfFinding } from './gaps/of-finding.ts';
import { amountOf, type Finding, type Measure, measured, type Subject } from './measure.ts';
import { type StallEffect, stallEffectOf } from './stall-effects.ts';
import type { Judgement } from './verdict.ts';

/** A history, with the gaps of its run. */
export interface Evidence {
  readonly history: History;
  readonly gaps: readonly Gap[];
}

/** A finding, as its measure has returned it, and the limit that applies to it. */
export type Question = Pick<Judgement, 'assertion' | 'measure' | 'finding'>;

/** One question for each finding that an assertion applies to. If there is none, its finding is unknown. */
export function questionsOf(
  assertion: Assertion,
  measures: readonly Measure[],
  history: History,
): readonly Question[] {
  const measure = measures.find(({ name }) => name === assertion.measure);
  if (measure === undefined) {
    throw new UsageError(`expected the name of a measure, found '${assertion.measure}'`, {
      hint: `Known measures: ${measures.map(({ name }) => name).join(', ')}.`,
    });
  }
  const found = measured(measure, history).filter(({ subject }) => appliesTo(assertion, subject));
  const findings = found.length > 0 ? found : [nothingFound(assertion, history)];
  return findings.map((finding) => ({ assertion, measure, finding }));
}

/** Checks a finding against its limit, allowing for the gaps of the run and for its own. */
export function answer(question: Question, { history, gaps }: Evidence): Judgement {
  const { assertion, measure, finding: found } = question;
  const stall = stallEffectOf(measure, found, history);
  const own = gapsOfFinding(question, stall, history);
  const { verdict, gap } = decide(question, assertion.atMost, [...gaps, ...own]);
  const finding = withStallEffect(stall, found);
  const because = describeFinding({ ...question, finding }, stall);
  if (gap === undefined) return { ...question, finding, verdict, because };
  const isOwn = own.includes(gap);
  // The sentence of a blurred time already states its margin. The gaps of the whole run are listed
  // in the verdict, so they are not repeated here.
  const isStated = gap.code === 'stall' && stall.kind === 'blurred';
  const why = !isOwn && rulesOutPass(gap) ? 'the run is inconclusive' : gap.because;
  // A system that never recovered during the recording is more than slow. The host alone cannot explain that.
  const hasEnded = found.status === 'known' || (found.status === 'censored' && found.isHealedFirst);
  const isHeldUp = isOwn && gap.isOfHost && hasEnded;
  return {
    ...question,
    finding,
    verdict,
    because: isStated ? because : `${because}, but ${why}`,
    gap,
    ...(isHeldUp && { heldUpBy: 'host' }),
  };
}

export const appliesTo = (
  { blow: faultIndex, workload, system }: Assertion,
  subject: Subject,
): boolean =>
  (faultIndex === undefined || faultIndex === subject.faultIndex) &&
  (workload === undefined || workload === subject.workload) &&
  (system === undefined || system === subject.system);

function nothingFound(
  { measure, blow: faultIndex, workload, system }: Assertion,
  { events }: History,
): Finding {
  const reason =
    events.of('injected').length > 0
      ? `the history has no data for ${measure}`
      : `no fault was injected, so ${measure} could not be measured`;
  const subject = {
    ...(faultIndex === undefined ? {} : { faultIndex }),
    ...(workload === undefined ? {} : { workload }),
    ...(system === undefined ? {} : { system }),
  };
  return { status: 'unknown', subject, evidence: [], note: '', reason };
}

/** Adjusts the resolution of a finding for stalls of the harness. */
export function withStallEffect(stall: StallEffect, finding: Finding): Finding {
  if (finding.status === 'unknown') return finding;
  const { resolution } = finding;
  switch (stall.kind) {
    case 'blurred':
      return noted(stall, { ...finding, resolution: resolution + Math.round(stall.byMs) });
    case 'paused':
      return noted(stall, { ...finding, resolution: Math.max(resolution, stall.forMs) });
    case 'none':
    case 'doubtful':
      return finding;
  }
}

const noted = ({ because }: { readonly because: string }, finding: Finding): Finding => ({
  ...finding,
  note: [finding.note, because].filter((text) => text !== '').join('; '),
});

const HEALED_FIRST =
  'clients were served again only after the fault had ended, which is no failover';

/** `rto.all is 9.10 s, expected at most 8.00 s`. */
export function describeFinding(
  { assertion: { atMost }, measure, finding }: Question,
  stall: StallEffect = { kind: 'none' },
): string {
  if (finding.status === 'unknown') return `${measure.name}: ${finding.reason}`;
  const limit = atMost === 0 ? 'expected none' : `expected at most ${formatValue(measure, atMost)}`;
  const margin =
    stall.kind === 'blurred' ? `, plus or minus ${formatMs(stall.byMs)} (${stall.because})` : '';
  const amount = `${formatValue(measure, amountOf(finding))}${margin}`;
  if (finding.status === 'known') return `${measure.name} is ${amount}, ${limit}`;
  const found = `${measure.name} is at least ${amount}`;
  const why = finding.isHealedFirst ? `: ${HEALED_FIRST}` : '';
  if (finding.atLeast > atMost) return `${found}, ${limit}${why}`;
  if (finding.isHealedFirst)
    return `${found}, ${limit}${why}. Let the fault last longer than the limit, or limit longest-outage instead`;
  return finding.missing === undefined
    ? `${found} when the recording ended; ${limit}`
    : `${found}, ${limit}: ${finding.missing}`;
}
