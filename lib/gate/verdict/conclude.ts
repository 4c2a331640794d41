import { formatValue } from '../../core/format-value.ts';
import type { GatePlan } from '../plan/plan.ts';
import type { GateTrial } from '../run/trial.ts';
import { labelOf } from './assertions.ts';
import { type Comparison, mustBeShown } from './comparison.ts';
import { median } from './difference.ts';
import type { Conclusion, GateJudgement } from './gate-judgement.ts';
import { nameOf, ofArm, runsOf } from './groups.ts';
import type { Series } from './series.ts';

export type Found = Pick<
  GateJudgement,
  'comparisons' | 'regressions' | 'rates' | 'unshown' | 'pairs' | 'faults'
>;

type Concluded = Conclusion & Pick<GateJudgement, 'isSure'>;

/** One verdict of what was compared: a pass only if nothing is worse, and everything was shown. */
export function conclude(found: Found, plan: GatePlan, trials: readonly GateTrial[]): Concluded {
  const sure = { isSure: true, evidence: [] };
  const worse = whatIsWorse(found, trials);
  if (worse !== undefined) return { ...sure, kind: 'fail', next: NEXT_WORSE, ...worse };
  const open = whatIsOpen(found, trials);
  if (open !== undefined)
    return { kind: 'unknown', isSure: false, evidence: [], next: '', ...open };
  const [hidden] = plan.outOfSight ?? [];
  if (hidden !== undefined) return { ...sure, kind: 'unknown', because: hidden, next: NEXT_HIDDEN };
  const samples = ofArm(trials, 'candidate').flatMap((trial) => trial.samples).length;
  const reused = trials.flatMap((trial) => trial.samples).filter((one) => one.isReused).length;
  const earlier = reused > 0 ? `; ${reused} samples of the baseline are from an earlier gate` : '';
  const seen = `in ${samples} samples. ${timesOf(found.comparisons)}${earlier}`;
  const [fault, ...others] = found.faults;
  if (fault === undefined) {
    const because = `no regression ${seen}`;
    return { ...sure, kind: 'pass', because, next: 'Nothing more to do.' };
  }
  const because = `the candidate is no worse than the baseline ${seen}. The baseline itself fails: ${fault}${andMore(others)}`;
  return { ...sure, kind: 'pass', because, next: NEXT_FAULT };
}

const NEXT_HIDDEN =
  'The runs found no regression. Choose a scenario that shows the rest (--scenario), or review what is not judged and --accept it.';
const NEXT_FAULT = 'This change may go. The baseline fails that assertion with it and without it.';
const NEXT_WORSE = 'See which setting moves it, above; or allow more with --margin.';

type Reason = Pick<Conclusion, 'because'> & Partial<Pick<Conclusion, 'evidence'>>;

function whatIsWorse(
  { comparisons, rates }: Found,
  trials: readonly GateTrial[],
): Reason | undefined {
  const worse = comparisons.find(({ verdict }) => verdict === 'worse');
  if (worse !== undefined) {
    const { measure, spans, scenario } = worse;
    const [before, after] = [spans.baseline, spans.candidate].map((all) => {
      const [atLeast, atMost] = (['atLeast', 'atMost'] as const).map((end) =>
        median(all.map((span) => span[end])),
      );
      return Number.isFinite(atMost)
        ? formatValue(measure, atMost ?? 0)
        : `more than ${formatValue(measure, atLeast ?? 0)}`;
    });
    const because = `${named(worse)} rises from ${before} to ${after} under the candidate, by more than the margin`;
    const run = ofArm(trials, 'candidate').findLast((trial) => trial.scenario === scenario);
    return { because, evidence: run === undefined ? [] : [{ trial: run, words: because }] };
  }
  const oftener = rates.find(({ verdict }) => verdict === 'more often');
  if (oftener === undefined) return undefined;
  const { baseline, candidate } = oftener.of;
  return {
    because: `${named(oftener)} is found in ${candidate.events} of ${candidate.n} runs under the candidate, and in ${baseline.events} of ${baseline.n} under the baseline`,
  };
}

function whatIsOpen(found: Found, trials: readonly GateTrial[]): Reason | undefined {
  const [suspected] = found.regressions;
  if (suspected !== undefined) {
    const { words, outcomes } = suspected;
    return {
      because: `${words}. That may be chance, so it is not blamed on the change`,
      evidence: runsOf(outcomes, trials).map((trial) => ({ trial, words })),
    };
  }
  const [open, ...others] = found.comparisons.filter(mustBeShown);
  if (open === undefined) return found.unshown[0] && { because: found.unshown[0].why };
  const pairs = open.pairs === 1 ? 'one pair' : `${open.pairs} pairs`;
  return {
    because: `${pairs} of samples can't tell whether ${named(open)} is worse by more than the margin${andMore(others)}${blurredIn(open)}`,
  };
}

/** The reader should not look for the cause in the product if it is this host. */
function blurredIn({ of }: Comparison): string {
  const all = [...of.baseline, ...of.candidate];
  const blurred = all.filter(({ caution }) => caution !== '');
  const [first] = blurred;
  return first === undefined
    ? ''
    : `. In ${blurred.length} of ${all.length} samples that time is unsure, as ${first.caution}`;
}

/** What a pass has shown about recovery times, and what it has not. */
function timesOf(comparisons: readonly Comparison[]): string {
  const scattered = comparisons.flatMap((one) =>
    one.isClaimed && one.withinScatter !== undefined
      ? `${named(one)} with a scatter of ${formatValue(one.measure, one.withinScatter)}`
      : [],
  );
  const watched = comparisons.filter(({ isClaimed, verdict }) => !isClaimed && verdict === 'open');
  const least = smallestVisible(comparisons);
  return [
    least === undefined
      ? 'No recovery time has a limit, so none had to be shown to be no worse'
      : `The smallest regression that it could have seen in every time with a limit is ${formatValue({ unit: 'ms' }, least)}`,
    ...(scattered.length > 0 ? [`${SCATTERED}: ${scattered.join(', ')}`] : []),
    ...(watched.length > 0 ? [`${watched.length} without a limit ${WATCHED}`] : []),
  ].join('; ');
}

const SCATTERED = 'only shown to be within the margin plus the baseline’s own scatter';
const WATCHED = 'were watched, and not shown to be no worse';

/** The largest slowdown that the samples have not ruled out for some time with a limit, in ms. */
export function smallestVisible(comparisons: readonly Comparison[]): number | undefined {
  const ends = comparisons
    .filter(({ isClaimed, measure }) => isClaimed && measure.unit === 'ms')
    .map(({ interval }) => interval?.atMost ?? Number.POSITIVE_INFINITY);
  return ends.length === 0 ? undefined : Math.max(0, ...ends);
}

const andMore = ({ length }: readonly unknown[]): string =>
  length > 0 ? `, and ${length} more` : '';

const named = (one: Pick<Series, 'scenario' | 'fault' | 'part' | 'measure' | 'subject'>): string =>
  `${labelOf(one)} (${nameOf(one)})`;
