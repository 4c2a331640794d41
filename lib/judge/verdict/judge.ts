import type { History } from '../../history/events.ts';
import type { Assertion } from '../../history/format/assertion.ts';
import type { Waiver } from '../../history/format/waiver.ts';
import type { EventOf } from '../../history/history.ts';
import { downNodesIn, summarizeDown } from './down-nodes.ts';
import { withSubject } from './format-subject.ts';
import { type Gap, rulesOutPass } from './gap.ts';
import { gapsOf } from './gaps/of-run.ts';
import { ownCauseIn } from './gaps/other-causes.ts';
import { busyHostIn } from './host-overload.ts';
import { appliesTo, describeFinding, type Question, questionsOf } from './judge-assertion.ts';
import {
  amountOf,
  byLikelierCause,
  type Finding,
  type Measure,
  measured,
  type Subject,
} from './measure.ts';
import { wasStillChanging } from './unhealthy.ts';
import type { Judgement, NotApplicable, Verdict } from './verdict.ts';
import { answerOrWaive, covers, waiversIn } from './waivers.ts';

export interface JudgeOptions {
  readonly history: History;
  readonly measures: readonly Measure[];
  /** Replaces the gaps of the history. */
  readonly gaps?: readonly Gap[];
  /** Replaces the assertions in the header. */
  readonly expect?: readonly Assertion[] | undefined;
  /** Replaces the waivers in the header. */
  readonly waivers?: readonly Waiver[];
}

/**
 * Checks every assertion and every obligation, and combines the results: a violation fails the run,
 * otherwise anything that is neither shown nor waived makes it unknown.
 */
export function judge({ history, measures, ...given }: JudgeOptions): Verdict {
  const { header, events } = history;
  const { gaps = gapsOf(history), expect = header.expect, waivers = header.waivers ?? [] } = given;
  const questions = expect.flatMap((one) => questionsOf(one, measures, history));
  const notApplicable = questions.flatMap(notApplicableOf);
  const asserted = questions
    .filter((one) => notApplicableOf(one).length === 0)
    .map((one) => asOneTrial(answerOrWaive(one, waivers, { history, gaps })));
  // An inconclusive run cannot pass anyway, so its gaps need not also make each obligation unknown.
  const causes = gaps.map((gap) => ({ ...gap, mayHide: 0 }));
  const owed = obligationsOf(measures, { expect, waivers }, history)
    .map((one) => answerOrWaive(one, waivers, { history, gaps: causes }))
    .filter((one) => !asserted.some((other) => isSameResult(one, other)))
    .map((one) => ({ ...one, isObligation: true as const }));
  const judgements = withoutConsequences([...asserted, ...owed]);
  const used = waiversIn({ expect, waivers }, [...asserted, ...owed], history);
  const lists = {
    judgements,
    gaps,
    inconclusiveReasons: gaps.filter(rulesOutPass).map(({ because }) => because),
    ...(notApplicable.length > 0 && { notApplicable }),
    ...(used.length > 0 && { waivers: used }),
  };
  const end = events.of('end').at(-1);
  // The product itself has shown that it stays down, so the run fails without any load or
  // assertion.
  if (end?.error?.code === 'STAYS_DOWN')
    return {
      kind: 'fail',
      ...whyNotComplete(end, history),
      judgements: [],
      gaps: [],
      inconclusiveReasons: [],
    };
  if (end !== undefined && end.outcome !== 'complete') {
    const kind = end.outcome === 'skipped' ? 'skipped' : 'error';
    return { kind, ...whyNotComplete(end, history), ...lists };
  }
  return { ...(failed(lists, history) ?? unknown(lists, history) ?? passed(lists)), ...lists };
}

function notApplicableOf({ assertion, measure, finding }: Question): readonly NotApplicable[] {
  const { atMost } = assertion;
  // An infinite limit does not count: other code uses it to get the findings as the verdict sees
  // them.
  const allowsAll = measure.unit === 'percent' && atMost >= 100 && Number.isFinite(atMost);
  const because = allowsAll ? 'no share is above 100 %' : finding.notApplicable;
  return because === undefined ? [] : [{ assertion, measure, subject: finding.subject, because }];
}

function asOneTrial(judgement: Judgement): Judgement {
  const { assertion, measure, finding, verdict, because } = judgement;
  if (assertion.rate === undefined) return judgement;
  const text = `${because}; many trials are needed to decide whether at most ${assertion.rate.percent} % of them violate this`;
  return { assertion, measure, finding, verdict: 'unknown', asTrial: verdict, because: text };
}

/**
 * Whether two judgements are duplicates. That happens if a scenario also asserts a fixed
 * obligation.
 */
const isSameResult = (one: Judgement, other: Judgement): boolean =>
  one.measure === other.measure &&
  one.measure.obligation === 'fixed' &&
  one.verdict === other.verdict &&
  one.finding.subject.system === other.finding.subject.system;

/**
 * Drops the obligations that are met, because they do not count towards a pass. If something has
 * failed, it also drops `unhealthy` and the unknown obligations, which are mostly consequences of
 * that failure.
 */
function withoutConsequences(all: readonly Judgement[]): readonly Judgement[] {
  const open = all.filter(({ isObligation, verdict }) => !isObligation || verdict !== 'pass');
  const causes = open.filter(
    ({ isObligation, verdict, measure: { name, obligation } }) =>
      !isObligation || obligation === 'fixed' || (verdict === 'fail' && name !== 'unhealthy'),
  );
  return causes.some(({ verdict }) => verdict === 'fail') ? causes : open;
}

type Lists = Pick<Verdict, 'judgements' | 'gaps' | 'notApplicable'>;
type Conclusion = Pick<Verdict, 'kind' | 'because' | 'hint' | 'decisive'>;

/**
 * The order in which failures are named. A failed step is the likely cause of other failures, and
 * lost old data is the most serious. `unhealthy` is mostly a consequence of another failure.
 */
const RANKS: Readonly<Record<string, number>> = {
  'failed-steps': -2,
  'lost-old-data': -1,
  unhealthy: 1,
};

function failed({ judgements }: Lists, history: History): Conclusion | undefined {
  const rankOf = ({ measure }: Judgement): number => RANKS[measure.name] ?? 0;
  const decisive = decisiveOf(
    judgements
      .filter(({ verdict }) => verdict === 'fail')
      .toSorted((one, other) => rankOf(one) - rankOf(other)),
  );
  if (decisive === undefined) return undefined;
  const cause = ownCauseIn(judgements, history);
  return {
    kind: 'fail',
    because: `${describeFailure(decisive, history)}${cause === undefined ? '' : `; but ${cause}`}`,
    ...(decisive.measure.name === 'unhealthy' &&
      wasStillChanging(history) && {
        hint: 'Its state was still changing. If it only needs more time, raise `recoverWithinMs`.',
      }),
    decisive,
  };
}

function describeFailure({ measure, finding, because }: Judgement, history: History): string {
  if (measure.name === 'failed-steps') return `${because}: ${finding.note}`;
  if (measure.name === 'lost-old-data') return `old data was lost: ${finding.note}`;
  if (measure.name === 'unhealthy') return `not healthy at the end: ${finding.note}`;
  const down = downNodesIn(history);
  const nodes = down.length === 0 ? '' : `; ${summarizeDown(down)}`;
  return `${withSubject(because, finding.subject, history)}${nodes}`;
}

/** How a run gets the evidence for an obligation. */
const REMEDIES: Readonly<Record<string, string>> = {
  'missed-load':
    'Target `{ role: serving, of: SYSTEM }`, or each shard with `{ machines: primaries, order: rolling }`. To test an idle node on purpose, target `{ role: replica }`.',
  'two-primaries':
    'Let the system report its roles, as the note of the run says. If it cannot, add `{ measure: two-primaries, reason: ... }` to `waivers`.',
};

const hintFor = ({ measure: { name } }: Judgement): string =>
  REMEDIES[name] ??
  `Every run must show this. If this scenario cannot, add \`{ measure: ${name}, reason: ... }\` to its \`waivers\`.`;

function unknown({ judgements, gaps }: Lists, history: History): Conclusion | undefined {
  const open = judgements.filter(({ verdict }) => verdict === 'unknown');
  const reasons = gaps.filter(rulesOutPass);
  // If the run lacks fencing, capacity or a login, name that first. A later fault that found the cluster
  // down is only a consequence.
  const excused = open.find(
    ({ gap }) => gap && ['cannot-fence', 'run-limit', 'guessed-login'].includes(gap.code),
  );
  // A gap with a remedy is one that the user can act on.
  const reason = reasons.find(({ next }) => next !== undefined) ?? reasons[0];
  if (excused === undefined && reason !== undefined)
    return { kind: 'unknown', because: reason.because, ...(reason.next && { hint: reason.next }) };
  const decisive = excused ?? open[0];
  if (decisive === undefined) return undefined;
  const busy = decisive.heldUpBy === 'host' ? busyHostIn(history) : undefined;
  const why =
    busy === undefined
      ? { because: withSubject(decisive.because, decisive.finding.subject, history) }
      : {
          because: `${busy.because}. So this is not known for certain: ${describeFinding(decisive)}`,
          hint: busy.hint,
        };
  const hint = decisive.isObligation && { hint: hintFor(decisive) };
  return { kind: 'unknown', ...hint, ...why, decisive };
}

function passed({ judgements, notApplicable = [] }: Lists): Conclusion {
  const [first] = notApplicable;
  const { length: all } = judgements;
  if (all === 0) {
    const because =
      first === undefined
        ? 'the scenario has no assertions'
        : `no assertion can fail: ${first.measure.name} is not applicable (${first.because})`;
    return { kind: 'unknown', because };
  }
  const waived = judgements.filter(({ waiver }) => waiver !== undefined).length;
  const held =
    waived > 0
      ? `${waived} of ${all} assertions ${waived === 1 ? 'is' : 'are'} waived${waived < all ? ', and the rest hold' : ''}`
      : all === 1
        ? 'the only assertion holds'
        : `all ${all} assertions hold`;
  const uncounted = first === undefined ? '' : `; ${notApplicable.length} not applicable`;
  return { kind: 'pass', because: `${held}${uncounted}` };
}

/**
 * The failure to name: the first measure that failed, at the fault after which it was worst. The
 * tables of the reports show that fault too.
 */
function decisiveOf(failures: readonly Judgement[]): Judgement | undefined {
  const [same = []] = Map.groupBy(failures, ({ measure, finding: { subject } }) =>
    [measure.name, subject.workload, subject.system].join('\n'),
  ).values();
  same.sort((one, other) => byLikelierCause(one.finding, other.finding));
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

/** What a scenario says about its limits. */
interface Limits {
  readonly expect: readonly Assertion[];
  readonly waivers: readonly Waiver[];
}

/** What every run must show, asserted or not: each such finding that no assertion limits must be 0. */
function obligationsOf(
  measures: readonly Measure[],
  limits: Limits,
  history: History,
): readonly Question[] {
  const isLimited = (name: string | undefined, { workload, system }: Subject): boolean => {
    const whole = { ...(workload && { workload }), ...(system && { system }) };
    return (
      limits.expect.some(({ blow: _, ...one }) => one.measure === name && appliesTo(one, whole)) ||
      limits.waivers.some((one) => one.measure === name && covers(one, whole, history))
    );
  };
  const isOwed = ({ name, obligation, standsFor }: Measure, finding: Finding): boolean => {
    const { subject } = finding;
    if (finding.harmless !== undefined || finding.notApplicable !== undefined) return false;
    if (obligation === 'fixed') return true;
    if (limits.expect.some((one) => one.measure === name && appliesTo(one, subject))) return false;
    // A limit on the RPO of one fault allows no loss to another.
    if (standsFor !== undefined)
      return (
        isLimited(name, subject) && !isLimited(standsFor, subject) && !finding.hasLikelierCause
      );
    if (obligation === 'if-seen') return amountOf(finding) > 0;
    const isReplaced = measures.some(
      (one) => one.standsFor === name && isLimited(one.name, subject),
    );
    return !isReplaced || isLimited(name, subject);
  };
  return measures
    .filter(({ obligation, standsFor }) => (obligation ?? standsFor) !== undefined)
    .flatMap((measure) =>
      measured(measure, history)
        .filter((finding) => isOwed(measure, finding))
        .map((finding) => ({ assertion: { measure: measure.name, atMost: 0 }, measure, finding })),
    );
}
