import { formatValue } from '../../core/format-value.ts';
import { type Enough, enoughPairs } from '../more-pairs.ts';
import type { GatePlan } from '../plan/plan.ts';
import { labelOf } from './assertions.ts';
import type { Comparison } from './comparison.ts';
import type { Conclusion, GateJudgement } from './gate-judgement.ts';

type Concluded = Pick<GateJudgement, 'comparisons' | 'rates' | 'unshown' | 'pairs' | 'faults'> &
  Required<Pick<GatePlan, 'outOfSight'>>;

interface Concluding {
  readonly shared: Parameters<typeof enoughPairs>[1];
  readonly isOver: boolean;
}

/** One verdict of what was compared: pass only where nothing is worse, and everything was shown. */
export function conclude(
  { comparisons, rates, unshown, pairs, faults, outOfSight }: Concluded,
  { shared, isOver }: Concluding,
): Conclusion & Pick<GateJudgement, 'isSure' | 'enough'> {
  const sure = { isSure: true, enough: undefined, evidence: [] };
  const worse = comparisons.find(({ verdict }) => verdict === 'worse');
  if (worse !== undefined) {
    const how = worse.measure.unit === 'ms' ? 'takes longer' : 'is higher';
    const because = `${named(worse)} ${how} under the candidate, by more than the margin`;
    return { ...sure, kind: 'fail', because, next: NEXT_WORSE };
  }
  const oftener = rates.find(({ verdict }) => verdict === 'more often');
  if (oftener !== undefined) {
    const { baseline, candidate } = oftener.of;
    const because = `${named(oftener)} is found in ${candidate.events} of ${candidate.n} runs under the candidate, and in ${baseline.events} of ${baseline.n} under the baseline`;
    return { ...sure, kind: 'fail', because, next: NEXT_WORSE };
  }
  const open = comparisons.filter(mustBeShown);
  const [first] = unshown;
  if (open.length === 0 && first === undefined) {
    const [hidden] = outOfSight;
    if (hidden !== undefined)
      return { ...sure, kind: 'unknown', because: hidden, next: NEXT_HIDDEN };
    const [fault] = faults;
    const times = ofTimes(comparisons);
    if (fault === undefined) {
      const because = `every expectation held under the candidate in ${pairs} pairs of runs, and ${times}`;
      return { ...sure, kind: 'pass', because, next: 'Nothing more to do.' };
    }
    const more = faults.length > 1 ? `, and ${faults.length - 1} more` : '';
    const because = `the candidate is no worse than the baseline in ${pairs} pairs of runs, and ${times}. The baseline itself fails: ${fault}${more}`;
    return { ...sure, kind: 'pass', because, next: NEXT_FAULT };
  }
  const enough = isOver ? mostOf(open.map((one) => enoughPairs(one, shared))) : undefined;
  const [one] = open;
  // Other scenarios may have been sure after fewer.
  const had = one === undefined ? pairs : Math.min(one.of.baseline.length, one.of.candidate.length);
  return {
    kind: 'unknown',
    isSure: false,
    evidence: [],
    enough,
    because:
      one === undefined
        ? (first?.why ?? '')
        : `${counted(had)} can't tell whether ${named(one)} is worse by more than the margin${open.length > 1 ? `, and ${open.length - 1} more` : ''}${blurredIn(one)}`,
    next: nextFor(enough, had),
  };
}

/** What a scenario expects something of, and what was longer in every run so far, whoever expects it. */
export const mustBeShown = ({ isClaimed, isApart, verdict, withinScatter }: Comparison): boolean =>
  verdict === 'open' && (isApart || (isClaimed && withinScatter === undefined));

/** What is not shown to be within the margin is named. */
function ofTimes(comparisons: readonly Comparison[]): string {
  const open = comparisons.filter(({ verdict }) => verdict === 'open');
  if (open.length === 0) return 'no recovery time is worse by more than the margin';
  const scattered = open.flatMap((one) =>
    one.isClaimed && one.withinScatter !== undefined
      ? [`${named(one)} with a scatter of ${formatValue(one.measure, one.withinScatter)}`]
      : [],
  );
  const watched = open.filter(({ isClaimed }) => !isClaimed).map(named);
  const listed = (words: string, all: readonly string[]) =>
    all.length === 0 ? '' : `; ${words}: ${all.join(', ')}`;
  return `no recovery time is shown to be worse${listed(SCATTERED, scattered)}${listed(WATCHED, watched)}`;
}

const SCATTERED =
  'found within the margin, but only shown to be within the margin plus the baseline’s own scatter';
const WATCHED = 'not shown to be no worse, and not expected to be';

/** Nobody looks for the cause in the product where it is this host. */
function blurredIn({ of }: Comparison): string {
  const all = [...of.baseline, ...of.candidate];
  const blurred = all.filter((one) => one?.span !== undefined && one.caution !== '');
  const [first] = blurred;
  return first === undefined
    ? ''
    : `. In ${blurred.length} of ${all.length} runs that time is unsure, as ${first.caution}`;
}

const counted = (pairs: number): string =>
  pairs === 1 ? 'one pair of runs' : `${pairs} pairs of runs`;

const NEXT_HIDDEN =
  'The runs found no regression. Choose a scenario that shows the rest (--scenario), or review what is not judged and --accept it.';
const NEXT_FAULT =
  'This change may go. What the baseline fails by is so today, with it and without.';
const NEXT_WORSE = 'See which knob moves it, above; or allow more with --margin.';

/** After fewer, a difference may lie at the margin by chance. */
const USUAL_PAIRS = 10;

function nextFor(enough: Enough | undefined, pairs: number): string {
  if (enough === undefined || (enough.pairs === undefined && pairs < USUAL_PAIRS))
    return `Run more pairs than ${pairs}: --trials ${Math.max(USUAL_PAIRS, pairs + 1)}.`;
  if (enough.pairs !== undefined)
    return `About ${enough.pairs} pairs would be enough: --trials ${enough.pairs}.`;
  return 'The difference is about as large as the margin, or the times scatter too much: more runs will hardly tell. Decide with --margin what counts.';
}

/** What the hardest of them needs. */
function mostOf(all: readonly (Enough | undefined)[]): Enough | undefined {
  const known = all.filter((one) => one !== undefined);
  if (known.length < all.length || known.length === 0) return undefined;
  const pairs = known.map((one) => one.pairs);
  return pairs.some((one) => one === undefined)
    ? { pairs: undefined }
    : { pairs: Math.max(...pairs.map((one) => one ?? 0)) };
}

const named = (one: Pick<Comparison, 'scenario' | 'measure' | 'subject'>): string =>
  `${labelOf(one)} (${one.scenario})`;
