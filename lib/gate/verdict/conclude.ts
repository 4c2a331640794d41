import { median } from '../../core/lists.ts';
import { plural } from '../../core/text/wording.ts';
import { formatValue } from '../../judge/verdict/format-value.ts';
import { amountOf } from '../../judge/verdict/measure.ts';
import { RUN_IT_AS_IT_IS } from '../diff/summary.ts';
import { type GatePlan, isScreening } from '../plan/plan.ts';
import { blocksPass, type Comparison } from './comparison.ts';
import type { GateRun } from './gate-run.ts';
import { nameOf, ofArm, runsOf, type Series, type Value } from './groups.ts';
import type { Conclusion, GateJudgement } from './judgement.ts';
import { labelOf } from './outcome.ts';
import { kindsOf } from './time-kinds.ts';

export type Found = Pick<
  GateJudgement,
  'comparisons' | 'regressions' | 'rates' | 'unshown' | 'pairs' | 'baselineFailures'
>;

type Concluded = Conclusion & Pick<GateJudgement, 'isSure'>;

/**
 * Combines the comparisons into one verdict. It is a pass only if nothing is worse and no evidence
 * is missing.
 */
export function conclude(found: Found, plan: GatePlan, runs: readonly GateRun[]): Concluded {
  const sure = { isSure: true, evidence: [] };
  const worse = regressionReason(found, runs);
  if (worse !== undefined) {
    const hasLoss = found.regressions.some(({ about }) => about === 'lost-writes');
    return { ...sure, kind: 'fail', next: hasLoss ? NEXT_LOSS : NEXT_WORSE, ...worse };
  }
  const open = inconclusiveReason(found, runs);
  if (open !== undefined)
    return { kind: 'unknown', isSure: false, evidence: [], next: '', ...open };
  const [hidden] = [...(plan.outOfSight ?? []), ...changesNotInEffect(plan, runs)];
  if (hidden !== undefined)
    return {
      ...sure,
      kind: 'unknown',
      code: 'not-covered',
      because: hidden,
      next: plan.isProject ? NEXT_HIDDEN : `${NEXT_HIDDEN} ${RUN_IT_AS_IT_IS}`,
    };
  const samples = ofArm(runs, 'candidate').flatMap((run) => run.samples).length;
  const reused = runs.flatMap((run) => run.samples).filter((one) => one.isReused).length;
  const earlier = reused > 0 ? `; ${reused} samples of the baseline are from earlier runs` : '';
  const seen = `in ${plural(samples, 'sample')}. ${isScreening(plan) ? screenedTimesOf(found.comparisons) : timesOf(found.comparisons)}${earlier}`;
  const [failure, ...others] = found.baselineFailures;
  if (failure === undefined) {
    const because = `no regression ${seen}`;
    return { ...sure, kind: 'pass', code: 'no-regression', because, next: 'Nothing more to do.' };
  }
  const because = `the candidate is no worse than the baseline ${seen}. The baseline itself fails: ${failure}${andMore(others)}`;
  return { ...sure, kind: 'pass', code: 'no-worse', because, next: NEXT_BASELINE_FAILS };
}

const NEXT_HIDDEN =
  'The runs found no regression, but they do not cover the whole change. Choose a scenario that tests the rest (--scenario), or review what is not judged and --accept it.';
const NEXT_BASELINE_FAILS =
  'This change can be released. The baseline fails that assertion even without the change.';
const NEXT_WORSE = 'Revert or correct the change, or allow a larger difference with --margin.';
const NEXT_LOSS = 'Revert or correct the change, and inspect the runs that lost writes.';

type Reason = Pick<Conclusion, 'code' | 'because'> & Partial<Pick<Conclusion, 'evidence'>>;

function regressionReason(
  { comparisons, rates }: Found,
  runs: readonly GateRun[],
): Reason | undefined {
  const worse = comparisons.find(({ verdict }) => verdict === 'worse');
  if (worse !== undefined) {
    const { measure, of, scenario } = worse;
    const [before, after] = [of.baseline, of.candidate].map((all) =>
      kindsOf(all)
        .map((kind) => formatMedian(measure, kind))
        .join(' or '),
    );
    const because = `regression: ${named(worse)} rises from ${before} (baseline) to ${after} (candidate), which is more than the margin allows`;
    const run = ofArm(runs, 'candidate').findLast((run) => run.scenario === scenario);
    return { code: 'worse', because, evidence: run === undefined ? [] : [{ run, words: because }] };
  }
  const oftener = rates.find(({ verdict }) => verdict === 'more often');
  if (oftener === undefined) return undefined;
  const { baseline, candidate } = oftener.of;
  return {
    code: 'more-often',
    because: `regression: ${named(oftener)} occurs in ${candidate.events} of ${candidate.n} runs of the candidate, and in ${baseline.events} of ${baseline.n} of the baseline`,
  };
}

/** The median of the measured values, as in the table of comparisons. */
function formatMedian(measure: Series['measure'], values: readonly Value[]): string {
  const findings = values.flatMap(({ span, finding }) => (span === undefined ? [] : finding));
  const atLeast = median(findings.map(amountOf));
  const atMost = median(findings.map((one) => (one.status === 'known' ? one.value : Infinity)));
  return `${atLeast === atMost ? '' : 'more than '}${formatValue(measure, atLeast)}`;
}

function inconclusiveReason(found: Found, runs: readonly GateRun[]): Reason | undefined {
  const [suspected] = found.regressions;
  if (suspected !== undefined) {
    const { words, outcomes } = suspected;
    return {
      code: 'suspected',
      because: `${words}. This is inconclusive: the difference may be random, and not caused by the change`,
      evidence: runsOf(outcomes, runs).map((run) => ({ run, words })),
    };
  }
  const [open, ...others] = found.comparisons.filter(blocksPass);
  if (open === undefined)
    return found.unshown[0] && { code: 'missing-evidence', because: found.unshown[0].why };
  const pairs = open.pairs === 1 ? 'one pair' : `${open.pairs} pairs`;
  return {
    code: 'undecided',
    because: `inconclusive: ${pairs} of samples cannot determine whether ${named(open)} is worse by more than the margin${andMore(others)}${slowHostNote(open)}`,
  };
}

/**
 * The changed settings for which the running products reported the same value under both
 * configurations, in every scenario. A `setup` step can override a file in that way. One sentence each.
 */
export function changesNotInEffect(
  { changed = [] }: Pick<GatePlan, 'changed'>,
  runs: readonly Pick<GateRun, 'scenario' | 'arm' | 'notInEffect'>[],
): readonly string[] {
  const scenarios = [...Map.groupBy(runs, ({ scenario }) => scenario).values()];
  return changed.flatMap(({ where, before, after }) => {
    const values = scenarios.map((runs) => {
      const reportedBy = (arm: GateRun['arm']): string | undefined =>
        runs
          .flatMap((run) => (run.arm === arm ? (run.notInEffect ?? []) : []))
          .find(({ setting }) => setting === where)?.effective;
      const [baseline, candidate] = [reportedBy('baseline'), reportedBy('candidate')];
      const isSame = (baseline ?? before)?.toLowerCase() === (candidate ?? after)?.toLowerCase();
      return isSame ? (candidate ?? baseline) : undefined;
    });
    const [value] = values;
    if (value === undefined || values.includes(undefined)) return [];
    return [`no run has tested the change of ${where}: it was ${value} under both configurations`];
  });
}

/** Names a slow host as the cause, so that the reader does not search for it in the product. */
function slowHostNote({ of }: Comparison): string {
  const all = [...of.baseline, ...of.candidate];
  const blurred = all.filter(({ caution }) => caution !== '');
  const [first] = blurred;
  return first === undefined
    ? ''
    : `. In ${blurred.length} of ${all.length} samples that time is imprecise, because ${first.caution}`;
}

/** What a pass without a proof has ruled out, and what it has not. */
function screenedTimesOf(comparisons: readonly Comparison[]): string {
  const times = comparisons.some(({ measure }) => measure.unit === 'ms')
    ? ', such as a recovery that is clearly slower than the margin allows'
    : '';
  return `That rules out a problem that a fault causes every time${times}; --thorough also looks for an occasional problem, and proves the margin`;
}

/** What a proof has shown about recovery times, and what it has not. */
function timesOf(comparisons: readonly Comparison[]): string {
  const noisy = comparisons.flatMap((one) =>
    one.hasAssertion && one.withinNoise !== undefined
      ? `${named(one)} with a range of ${formatValue(one.measure, one.withinNoise)}`
      : [],
  );
  const watched = comparisons.filter(
    ({ hasAssertion, verdict }) => !hasAssertion && verdict === 'open',
  );
  const least = smallestVisible(comparisons);
  return [
    least === undefined
      ? 'No recovery time has a limit, so the pass does not cover recovery times'
      : `For every recovery time with a limit, the samples rule out a slowdown of more than ${formatValue({ unit: 'ms' }, least)}`,
    ...(noisy.length > 0 ? [`${WITHIN_NOISE}: ${noisy.join(', ')}`] : []),
    ...(watched.length > 0 ? [`${NOT_RULED_OUT} ${watched.length} without a limit`] : []),
  ].join('; ');
}

const WITHIN_NOISE = 'only shown to be within the margin plus the baseline’s own noise';
const NOT_RULED_OUT = 'a regression is not ruled out for';

/** The largest slowdown that the samples have not ruled out for some time with a limit, in ms. */
export function smallestVisible(comparisons: readonly Comparison[]): number | undefined {
  const ends = comparisons
    .filter(({ hasAssertion, measure }) => hasAssertion && measure.unit === 'ms')
    .map(({ interval }) => interval?.atMost ?? Number.POSITIVE_INFINITY);
  return ends.length === 0 ? undefined : Math.max(0, ...ends);
}

const andMore = ({ length }: readonly unknown[]): string =>
  length > 0 ? `, and ${length} more` : '';

const named = (one: Pick<Series, 'scenario' | 'fault' | 'part' | 'measure' | 'subject'>): string =>
  `${labelOf(one)} (${nameOf(one)})`;
