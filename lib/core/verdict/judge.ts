import { UsageError } from '../errors/errors.ts';
import type { History } from '../history/events.ts';
import type { Assertion } from '../history/format/assertion.ts';
import type { EventOf } from '../history/history.ts';
import { withLiveChanges } from '../history/live-changes.ts';
import { formatMs } from '../text/duration.ts';
import { bypassedNodes } from './bypassed-nodes.ts';
import { downNodesIn, summarizeDown } from './down-nodes.ts';
import { idleTargetsIn } from './fault-reach.ts';
import { withSubject } from './format-subject.ts';
import { formatValue } from './format-value.ts';
import { busyHostIn } from './host-overload.ts';
import { type InconclusiveReason, inconclusiveReasonsWithCause } from './inconclusive.ts';
import { amountOf, type Finding, type Measure, type Subject } from './measure.ts';
import { hostDelayOf, type StallEffect, stallEffectOf } from './stall-effects.ts';
import type { Judgement, NotApplicable, Verdict } from './verdict.ts';

export interface JudgeOptions {
  readonly history: History;
  readonly measures: readonly Measure[];
  readonly inconclusiveReasons: readonly string[];
  /** Replaces the assertions in the header. */
  readonly expect?: readonly Assertion[] | undefined;
}

/**
 * Checks every assertion against every finding of its measure, and combines the results into one
 * verdict.
 */
export function judge({ history, measures, inconclusiveReasons, expect }: JudgeOptions): Verdict {
  const asserted = expect ?? history.header.expect;
  const all = [...asserted, ...impliedBy(asserted, history, measures)].flatMap((assertion) =>
    judgeAssertion(assertion, history, measures, inconclusiveReasons).map(asOneTrial),
  );
  const judgements = all.filter((one) => whyNotApplicable(one) === undefined);
  const notApplicable = all.flatMap((one): readonly NotApplicable[] => {
    const { assertion, measure, finding } = one;
    const because = whyNotApplicable(one);
    return because === undefined ? [] : [{ assertion, measure, subject: finding.subject, because }];
  });
  const lists = {
    judgements,
    inconclusiveReasons,
    ...(notApplicable.length > 0 && { notApplicable }),
  };
  const end = history.events.of('end').at(-1);
  if (end !== undefined && end.outcome !== 'complete') {
    const kind = end.outcome === 'skipped' ? 'skipped' : 'error';
    return { kind, ...whyNotComplete(end, history), ...lists };
  }
  return { ...fold(lists, history), ...lists };
}

function whyNotApplicable({
  assertion: { atMost },
  measure,
  finding,
}: Judgement): string | undefined {
  // An infinite limit is how other code asks for findings as they are judged.
  const allowsAll = measure.unit === 'percent' && atMost >= 100 && Number.isFinite(atMost);
  return allowsAll ? 'no share is above 100 %' : finding.notApplicable;
}

/** Assertions that no scenario needs to write. They appear only if they are violated, and so never count for a pass. */
function impliedBy(
  asserted: readonly Assertion[],
  history: History,
  measures: readonly Measure[],
): readonly Assertion[] {
  return measures
    .filter(({ implied, name }) => implied && !asserted.some(({ measure }) => measure === name))
    .filter(({ of }) => of(history).some((found) => found.status === 'known' && found.value > 0))
    .map(({ name }) => ({ measure: name, atMost: 0 }));
}

function asOneTrial(judgement: Judgement): Judgement {
  const { assertion, measure, finding, verdict, because } = judgement;
  if (assertion.rate === undefined) return judgement;
  const words = `${because}; many trials are needed to decide whether at most ${assertion.rate.percent} % of them violate this`;
  return { assertion, measure, finding, verdict: 'unknown', asTrial: verdict, because: words };
}

function judgeAssertion(
  assertion: Assertion,
  history: History,
  measures: readonly Measure[],
  reasons: readonly string[],
): Judgement[] {
  const measure = measures.find(({ name }) => name === assertion.measure);
  if (measure === undefined) {
    throw new UsageError(`expected the name of a measure, found '${assertion.measure}'`, {
      hint: `Known measures: ${measures.map(({ name }) => name).join(', ')}.`,
    });
  }
  const found = measure.of(history).filter(({ subject }) => appliesTo(assertion, subject));
  const findings =
    found.length > 0
      ? found
      : [nothingFound(measure, assertion, history.events.of('injected').length > 0)];
  const bypassed = bypassedNodes(history);
  return findings.map((found) => {
    const withoutNodes = bypassed.get(found.subject.workload ?? '');
    if (withoutNodes !== undefined)
      return {
        assertion,
        measure,
        finding: found,
        verdict: 'unknown',
        because: withoutNodes,
      };
    const caution = stallEffectOf(measure, found, history);
    const finding = withStallEffect(caution, found);
    const { verdict, because } = compare(finding, assertion.atMost, measure, caution);
    const isInconclusive =
      verdict === 'fail' ? isExcused(found, reasons, history) : reasons.length > 0;
    const slow = caution.kind === 'doubtful' ? caution.because : undefined;
    const reason = slow ?? (isInconclusive ? 'the run is inconclusive' : undefined);
    const why =
      verdict === 'pass'
        ? reason
        : measure.kind === 'timing'
          ? (reason ?? whyMaybeInTime({ measure, found, caution }, assertion.atMost, history))
          : undefined;
    const judgement = { assertion, measure, finding };
    // A system that never recovered during the recording is more than slow. The host alone cannot
    // explain that.
    const isHeldUp = found.status === 'known' && !(slow === undefined && isInconclusive);
    const heldUp = isHeldUp ? ({ heldUpBy: 'host' } as const) : {};
    if (why !== undefined) {
      const words = `${because}, but ${why}`;
      return { ...judgement, verdict: 'unknown', because: words, ...heldUp };
    }
    return { ...judgement, verdict, because, ...(verdict === 'unknown' ? heldUp : {}) };
  });
}

/**
 * Whether an inconclusive run keeps a finding from failing. It does not if the only reason is that
 * a later fault found the cluster down.
 */
function isExcused({ subject }: Finding, reasons: readonly string[], history: History): boolean {
  if (reasons.length === 0) return false;
  const consequences = inconclusiveReasonsWithCause(history)
    .filter(
      ({ notInjected: fault }) =>
        fault !== undefined &&
        !(fault.faultIndex === subject.faultIndex && fault.step === subject.step),
    )
    .map(({ because }) => because);
  return reasons.some((reason) => !consequences.includes(reason));
}

/** Says in a sentence how this host could explain the whole excess of a time over its limit. */
function whyMaybeInTime(
  { measure, found, caution }: { measure: Measure; found: Finding; caution: StallEffect },
  atMost: number,
  history: History,
): string | undefined {
  const excuse = hostDelayOf(measure, found, history);
  if (excuse === undefined) return lateHealOf(found, atMost, history);
  const lenient = atMost + excuse.upToMs;
  if (compare(found, lenient, measure, caution).verdict !== 'fail') return excuse.because;
  return lateHealOf(found, lenient + (caution.kind === 'blurred' ? caution.byMs : 0), history);
}

/** Adjusts the resolution of a finding for stalls of the harness. */
function withStallEffect(caution: StallEffect, finding: Finding): Finding {
  if (finding.status === 'unknown') return finding;
  const { resolution } = finding;
  switch (caution.kind) {
    case 'blurred':
      return noted(caution, { ...finding, resolution: resolution + Math.round(caution.byMs) });
    case 'paused':
      return noted(caution, { ...finding, resolution: Math.max(resolution, caution.forMs) });
    case 'none':
    case 'doubtful':
      return finding;
  }
}

const noted = ({ because }: { readonly because: string }, finding: Finding): Finding => ({
  ...finding,
  note: [finding.note, because].filter((words) => words !== '').join('; '),
});

const appliesTo = ({ blow: faultIndex, workload, system }: Assertion, subject: Subject): boolean =>
  (faultIndex === undefined || faultIndex === subject.faultIndex) &&
  (workload === undefined || workload === subject.workload) &&
  (system === undefined || system === subject.system);

function nothingFound(
  measure: Measure,
  { blow: faultIndex, workload, system }: Assertion,
  wasInjected: boolean,
): Finding {
  const reason = wasInjected
    ? `the history has no data for ${measure.name}`
    : `no fault was injected, so ${measure.name} could not be measured`;
  const subject = {
    ...(faultIndex === undefined ? {} : { faultIndex }),
    ...(workload === undefined ? {} : { workload }),
    ...(system === undefined ? {} : { system }),
  };
  return { status: 'unknown', subject, evidence: [], note: '', reason };
}

const HEALED_FIRST =
  'clients were served again only after the fault had ended, which is no failover';

function compare(
  finding: Finding,
  atMost: number,
  measure: Measure,
  caution: StallEffect,
): Pick<Judgement, 'verdict' | 'because'> {
  const { name } = measure;
  const limit = atMost === 0 ? 'expected none' : `expected at most ${formatValue(measure, atMost)}`;
  const [blur, words] =
    caution.kind === 'blurred'
      ? [caution.byMs, `, plus or minus ${formatMs(caution.byMs)} (${caution.because})`]
      : [0, ''];
  switch (finding.status) {
    case 'unknown':
      return { verdict: 'unknown', because: `${name}: ${finding.reason}` };
    case 'censored': {
      const found = `${name} is at least ${formatValue(measure, finding.atLeast)}${words}`;
      const why = finding.isHealedFirst ? `: ${HEALED_FIRST}` : '';
      if (finding.atLeast - blur > atMost)
        return { verdict: 'fail', because: `${found}, ${limit}${why}` };
      const because = finding.isHealedFirst
        ? `${found}, ${limit}${why}. Let the fault last longer than the limit, or limit longest-outage instead`
        : `${found} when the recording ended; ${limit}`;
      return { verdict: 'unknown', because };
    }
    case 'known': {
      const because = `${name} is ${formatValue(measure, finding.value)}${words}, ${limit}`;
      if (finding.value + blur <= atMost) return { verdict: 'pass', because };
      return { verdict: finding.value - blur > atMost ? 'fail' : 'unknown', because };
    }
  }
}

function fold(
  {
    judgements,
    inconclusiveReasons,
    notApplicable = [],
  }: Pick<Verdict, 'judgements' | 'inconclusiveReasons' | 'notApplicable'>,
  history: History,
): Pick<Verdict, 'kind' | 'because' | 'hint'> {
  const failures = judgements.filter(({ verdict }) => verdict === 'fail');
  // A step that failed is the likely cause of the other failures.
  const step = failures.find(({ measure }) => measure.name === 'failed-steps');
  if (step !== undefined) return { kind: 'fail', because: `${step.because}: ${step.finding.note}` };
  const failed = decisiveOf(failures);
  if (failed !== undefined) {
    const down = downNodesIn(history);
    const nodes = down.length === 0 ? '' : `; ${summarizeDown(down)}`;
    return {
      kind: 'fail',
      because: `${withSubject(failed.because, failed.finding.subject, history)}${nodes}`,
    };
  }
  const [reason] = inconclusiveReasons;
  if (reason !== undefined)
    return { kind: 'unknown', because: reason, ...slowHost(inconclusiveReasons, history) };
  const unknown = judgements.find(({ verdict }) => verdict === 'unknown');
  if (unknown !== undefined) return { kind: 'unknown', ...whyUnknown(unknown, history) };
  const [first] = notApplicable;
  if (judgements.length > 0) {
    const uncounted = first === undefined ? '' : `; ${notApplicable.length} not applicable`;
    const [idle] = idleTargetsIn(history);
    const gap = idle === undefined ? '' : `, but ${idle}`;
    const held =
      judgements.length === 1
        ? 'the only assertion holds'
        : `all ${judgements.length} assertions hold`;
    return { kind: 'pass', because: `${held}${uncounted}${gap}` };
  }
  if (first === undefined) return { kind: 'unknown', because: 'the scenario has no assertions' };
  return {
    kind: 'unknown',
    because: `no assertion can fail: ${first.measure.name} is not applicable (${first.because})`,
  };
}

/** The first failure, for the fault after which it was worst. The tables of the reports show that fault too. */
function decisiveOf(failures: readonly Judgement[]): Judgement | undefined {
  const [same = []] = Map.groupBy(failures, ({ measure, finding: { subject } }) =>
    [measure.name, subject.workload, subject.system].join('\n'),
  ).values();
  return (
    same.find(({ finding }) => finding.status === 'censored') ??
    same.toSorted((one, other) => amountOf(other.finding) - amountOf(one.finding))[0]
  );
}

/** Why a run did not complete. For a timeout on an overloaded host, the overload is named first. */
function whyNotComplete(
  { outcome, error }: EventOf<'end'>,
  history: History,
): Pick<Verdict, 'because' | 'hint'> {
  if (error === undefined) return { because: `the run was ${outcome}` };
  const busy = error.code === 'TIMEOUT' ? busyHostIn(history) : undefined;
  if (busy === undefined) return { because: error.message, hint: error.hint };
  return {
    because: `${busy.because}. So this took too long: ${error.message}`,
    hint: `${busy.hint} ${error.hint}`,
  };
}

/** Among the reasons for an inconclusive run, finds the one that the user can act on. */
function slowHost(
  reasons: readonly string[],
  history: History,
): Pick<InconclusiveReason, 'because' | 'hint'> | undefined {
  const found = inconclusiveReasonsWithCause(history).find(
    ({ because, hint }) => hint !== undefined && reasons.includes(because),
  );
  return found?.hint === undefined ? undefined : { because: found.because, hint: found.hint };
}

function whyUnknown(
  { because, heldUpBy, finding, assertion, measure }: Judgement,
  history: History,
): Pick<Verdict, 'because' | 'hint'> {
  const busy = heldUpBy === 'host' ? busyHostIn(history) : undefined;
  if (busy === undefined) return { because: withSubject(because, finding.subject, history) };
  const found = compare(finding, assertion.atMost, measure, { kind: 'none' });
  return {
    because: `${busy.because}. So this is not known for certain: ${found.because}`,
    hint: busy.hint,
  };
}

/**
 * Explains why a time above its limit might have been within it: this host healed the fault later
 * than planned. Only the wait beyond the planned end can be due to that.
 */
function lateHealOf(finding: Finding, atMost: number, history: History): string | undefined {
  const { faultIndex, step } = finding.subject;
  if (finding.status !== 'known' || faultIndex === undefined) return undefined;
  const { header, events } = history;
  const planned = withLiveChanges(header, events).schedule[faultIndex];
  const timeOf = (type: 'injected' | 'healed') =>
    events.of(type).find((event) => event.index === faultIndex && event.step === step)?.t;
  const [from, until] = [timeOf('injected'), timeOf('healed')];
  // A fault without a duration cannot be healed late.
  if (planned === undefined || planned.lastsMs === 0) return undefined;
  if (from === undefined || until === undefined) return undefined;
  const { fault, lastsMs } = planned;
  const lastedMs = until - from;
  const waitedMs = Math.min(lastedMs, finding.value) - lastsMs;
  if (waitedMs <= 0 || finding.value - waitedMs > atMost) return undefined;
  return `${fault} was planned to last ${formatMs(lastsMs)}, but lasted ${formatMs(lastedMs)} on this host`;
}
