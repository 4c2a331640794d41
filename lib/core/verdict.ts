import { busyHostIn } from './busy-host.ts';
import { type Caution, cautionOf, excuseOf } from './caution.ts';
import { type Doubt, doubtsWithCause } from './doubts.ts';
import { downNodesIn, summarizeDown } from './down-nodes.ts';
import { formatMs } from './duration.ts';
import { UsageError } from './errors.ts';
import { formatValue } from './format-value.ts';
import type { EventOf, Expectation, History } from './history.ts';
import { lateCureOf } from './late-cure.ts';
import type { Finding, Measure, Subject } from './measure.ts';

/** `skipped`: this host lacks what the scenario needs; nothing was run, and nothing is said. */
export type VerdictKind = 'pass' | 'fail' | 'unknown' | 'skipped' | 'error';

/** An expectation held against one finding. */
export interface Judgement {
  readonly expectation: Expectation;
  readonly measure: Measure;
  readonly finding: Finding;
  readonly verdict: 'pass' | 'fail' | 'unknown';
  /** Why, in one sentence. */
  readonly because: string;
  /** What alone keeps it from being known, if that is this host: it, or the harness on it, was slow. */
  readonly heldUpBy?: 'host';
  /** Of an expectation with a rate, which no single run decides: what this one counts as. */
  readonly asTrial?: 'pass' | 'fail' | 'unknown';
}

/** An assertion that can't fail for one subject. It is reported, and counts neither way. */
export interface NotApplicable {
  readonly expectation: Expectation;
  readonly measure: Measure;
  readonly subject: Subject;
  /** Why it can't fail. */
  readonly because: string;
}

export interface Verdict {
  readonly kind: VerdictKind;
  /** Why, in one sentence; a host that was too slow comes first. */
  readonly because: string;
  /** What a person can do, where something of theirs keeps it from being known. */
  readonly hint?: string;
  readonly judgements: readonly Judgement[];
  /** None of these is among the judgements; absent if there are none. */
  readonly notApplicable?: readonly NotApplicable[];
  /** What keeps the run from being believed: any of these rules out a pass. */
  readonly doubts: readonly string[];
}

/** What a command ends with; wrong usage is 64. */
export const exitCodes: Readonly<Record<VerdictKind, number>> = {
  pass: 0,
  fail: 1,
  unknown: 2,
  skipped: 2,
  error: 3,
};

/** One verdict for several runs: nothing hides behind a better one. */
export function worst(kinds: readonly VerdictKind[]): VerdictKind {
  const order: readonly VerdictKind[] = ['error', 'fail', 'unknown', 'skipped', 'pass'];
  return order.find((kind) => kinds.includes(kind)) ?? 'unknown';
}

export interface JudgeOptions {
  readonly history: History;
  readonly measures: readonly Measure[];
  readonly doubts: readonly string[];
  /** In place of those in the header. */
  readonly expect?: readonly Expectation[] | undefined;
}

/** Holds every expectation against every finding of its measure, and folds them into one verdict. */
export function judge({ history, measures, doubts, expect }: JudgeOptions): Verdict {
  const asserted = expect ?? history.header.expect;
  const all = [...asserted, ...impliedBy(asserted, history, measures)].flatMap((expectation) =>
    judgeExpectation(expectation, history, measures, doubts).map(asOneTrial),
  );
  const judgements = all.filter((one) => whyNotApplicable(one) === undefined);
  const notApplicable = all.flatMap((one): readonly NotApplicable[] => {
    const { expectation, measure, finding } = one;
    const because = whyNotApplicable(one);
    return because === undefined
      ? []
      : [{ expectation, measure, subject: finding.subject, because }];
  });
  const lists = { judgements, doubts, ...(notApplicable.length > 0 && { notApplicable }) };
  const end = history.events.of('end').at(-1);
  if (end !== undefined && end.outcome !== 'complete') {
    const kind = end.outcome === 'skipped' ? 'skipped' : 'error';
    return { kind, ...whyNotComplete(end, history), ...lists };
  }
  return { ...fold(lists, history), ...lists };
}

function whyNotApplicable({
  expectation: { atMost },
  measure,
  finding,
}: Judgement): string | undefined {
  // An infinite limit is how other code asks for findings as they are judged.
  const allowsAll = measure.unit === 'percent' && atMost >= 100 && Number.isFinite(atMost);
  return allowsAll ? 'no share is above 100 %' : finding.notApplicable;
}

/** Assertions that no scenario needs to write. They appear only if they are violated, and so never count for a pass. */
function impliedBy(
  asserted: readonly Expectation[],
  history: History,
  measures: readonly Measure[],
): readonly Expectation[] {
  return measures
    .filter(({ implied, name }) => implied && !asserted.some(({ measure }) => measure === name))
    .filter(({ of }) => of(history).some((found) => found.status === 'known' && found.value > 0))
    .map(({ name }) => ({ measure: name, atMost: 0 }));
}

function asOneTrial(judgement: Judgement): Judgement {
  const { expectation, measure, finding, verdict, because } = judgement;
  if (expectation.rate === undefined) return judgement;
  const words = `${because}; whether at most ${expectation.rate.percent} % of all trials violate that, only many trials tell`;
  return { expectation, measure, finding, verdict: 'unknown', asTrial: verdict, because: words };
}

function judgeExpectation(
  expectation: Expectation,
  history: History,
  measures: readonly Measure[],
  doubts: readonly string[],
): Judgement[] {
  const measure = measures.find(({ name }) => name === expectation.measure);
  if (measure === undefined) {
    throw new UsageError(`expected the name of a measure, found '${expectation.measure}'`, {
      hint: `There are: ${measures.map(({ name }) => name).join(', ')}.`,
    });
  }
  const found = measure.of(history).filter(({ subject }) => isMeant(expectation, subject));
  const findings =
    found.length > 0
      ? found
      : [nothingFound(measure, expectation, history.events.of('injected').length > 0)];
  return findings.map((found) => {
    const caution = cautionOf(measure, found, history);
    const finding = underCaution(caution, found);
    const { verdict, because } = compare(finding, expectation.atMost, measure, caution);
    const inDoubt = verdict === 'fail' ? isExcused(found, doubts, history) : doubts.length > 0;
    const slow = caution.kind === 'doubtful' ? caution.because : undefined;
    const doubt = slow ?? (inDoubt ? 'in doubt' : undefined);
    const why =
      verdict === 'pass'
        ? doubt
        : measure.kind === 'timing'
          ? (doubt ?? whyMaybeInTime({ measure, found, caution }, expectation.atMost, history))
          : undefined;
    const judgement = { expectation, measure, finding };
    // What never came back within the recording is more than slow: no host is to blame for that alone.
    const isHeldUp = found.status === 'known' && !(slow === undefined && inDoubt);
    const heldUp = isHeldUp ? ({ heldUpBy: 'host' } as const) : {};
    if (why !== undefined) {
      const words = `${because}, but ${why}`;
      return { ...judgement, verdict: 'unknown', because: words, ...heldUp };
    }
    return { ...judgement, verdict, because, ...(verdict === 'unknown' ? heldUp : {}) };
  });
}

/** Whether a doubt keeps a finding from failing. That a later fault found the cluster down does not. */
function isExcused({ subject }: Finding, doubts: readonly string[], history: History): boolean {
  if (doubts.length === 0) return false;
  const consequences = doubtsWithCause(history)
    .filter(
      ({ notInjected: fault }) =>
        fault !== undefined && !(fault.blow === subject.blow && fault.step === subject.step),
    )
    .map(({ because }) => because);
  return doubts.some((doubt) => !consequences.includes(doubt));
}

/** What of this host could account for all that a time is above its bound, in a sentence. */
function whyMaybeInTime(
  { measure, found, caution }: { measure: Measure; found: Finding; caution: Caution },
  atMost: number,
  history: History,
): string | undefined {
  const excuse = excuseOf(measure, found, history);
  if (excuse === undefined) return lateCureOf(found, atMost, history);
  const lenient = atMost + excuse.upToMs;
  if (compare(found, lenient, measure, caution).verdict !== 'fail') return excuse.because;
  return lateCureOf(found, lenient + (caution.kind === 'blurred' ? caution.byMs : 0), history);
}

/** With the resolution that it has under a slow harness. */
function underCaution(caution: Caution, finding: Finding): Finding {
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

const isMeant = ({ blow, workload, system }: Expectation, subject: Subject): boolean =>
  (blow === undefined || blow === subject.blow) &&
  (workload === undefined || workload === subject.workload) &&
  (system === undefined || system === subject.system);

function nothingFound(
  measure: Measure,
  { blow, workload, system }: Expectation,
  hasFallen: boolean,
): Finding {
  const nothing = hasFallen ? 'the history holds nothing' : 'no blow fell';
  const reason = `${nothing} that ${measure.name} could be measured on`;
  const subject = {
    ...(blow === undefined ? {} : { blow }),
    ...(workload === undefined ? {} : { workload }),
    ...(system === undefined ? {} : { system }),
  };
  return { status: 'unknown', subject, evidence: [], note: '', reason };
}

function compare(
  finding: Finding,
  atMost: number,
  measure: Measure,
  caution: Caution,
): Pick<Judgement, 'verdict' | 'because'> {
  const { name } = measure;
  const bound = atMost === 0 ? 'expected none' : `expected at most ${formatValue(measure, atMost)}`;
  const [blur, words] =
    caution.kind === 'blurred'
      ? [caution.byMs, `, more or less ${formatMs(caution.byMs)} (${caution.because})`]
      : [0, ''];
  switch (finding.status) {
    case 'unknown':
      return { verdict: 'unknown', because: `${name}: ${finding.reason}` };
    case 'censored': {
      const found = `${name} is at least ${formatValue(measure, finding.atLeast)}${words}`;
      return finding.atLeast - blur > atMost
        ? { verdict: 'fail', because: `${found}, ${bound}` }
        : { verdict: 'unknown', because: `${found}, as far as was seen; ${bound}` };
    }
    case 'known': {
      const because = `${name} is ${formatValue(measure, finding.value)}${words}, ${bound}`;
      if (finding.value + blur <= atMost) return { verdict: 'pass', because };
      return { verdict: finding.value - blur > atMost ? 'fail' : 'unknown', because };
    }
  }
}

function fold(
  {
    judgements,
    doubts,
    notApplicable = [],
  }: Pick<Verdict, 'judgements' | 'doubts' | 'notApplicable'>,
  history: History,
): Pick<Verdict, 'kind' | 'because' | 'hint'> {
  const failed = judgements.find(({ verdict }) => verdict === 'fail');
  if (failed !== undefined) {
    const down = downNodesIn(history);
    const nodes = down.length === 0 ? '' : `; ${summarizeDown(down)}`;
    return { kind: 'fail', because: `${failed.because}${nodes}` };
  }
  const [doubt] = doubts;
  if (doubt !== undefined) return { kind: 'unknown', because: doubt, ...slowHost(doubts, history) };
  const unknown = judgements.find(({ verdict }) => verdict === 'unknown');
  if (unknown !== undefined) return { kind: 'unknown', ...whyUnknown(unknown, history) };
  const [first] = notApplicable;
  if (judgements.length > 0) {
    const uncounted = first === undefined ? '' : `; ${notApplicable.length} not applicable`;
    return { kind: 'pass', because: `all ${judgements.length} expectations hold${uncounted}` };
  }
  if (first === undefined) return { kind: 'unknown', because: 'the scenario expects nothing' };
  return {
    kind: 'unknown',
    because: `no assertion can fail: ${first.measure.name} is not applicable (${first.because})`,
  };
}

/** What took too long on a host that was slow says that first. */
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

/** Of several doubts the one that a person can do something about. */
function slowHost(
  doubts: readonly string[],
  history: History,
): Pick<Doubt, 'because' | 'hint'> | undefined {
  const found = doubtsWithCause(history).find(
    ({ because, hint }) => hint !== undefined && doubts.includes(because),
  );
  return found?.hint === undefined ? undefined : { because: found.because, hint: found.hint };
}

function whyUnknown(
  { because, heldUpBy, finding, expectation, measure }: Judgement,
  history: History,
): Pick<Verdict, 'because' | 'hint'> {
  const busy = heldUpBy === 'host' ? busyHostIn(history) : undefined;
  if (busy === undefined) return { because };
  const found = compare(finding, expectation.atMost, measure, { kind: 'none' });
  return {
    because: `${busy.because}. So this is not known for certain: ${found.because}`,
    hint: busy.hint,
  };
}
