import type { Trial } from '../../judge/statistics/sample.ts';
import { summarizeTrials, type TrialSummary } from '../../judge/statistics/summarize-trials.ts';
import { trialOf } from '../facts/trial-of.ts';
import { formatSubject } from '../text/format.ts';
import { rules } from './rules.ts';
import { planOf } from './setup.ts';
import type { StoredFinding, StoredRun, StoredSubject } from './stored-run.ts';
import { systemOf } from './systems.ts';

/** The recovery time measures, usually from shortest to longest. */
const RTO_MEASURES: readonly string[] = ['rto.any', 'rto.all', 'rto.performance', 'rto.redundancy'];

/** One run's value in a series. */
export interface Point {
  readonly run: StoredRun;
  readonly finding: StoredFinding;
  /** Why the value is inconclusive and not counted; undefined if it counts or there is no value. */
  readonly inconclusiveReason: string | undefined;
  /** The strictest limit that the value was checked against, and the verdict of that check. */
  readonly limit: number | undefined;
  readonly verdict: 'pass' | 'fail' | 'unknown' | undefined;
  /** Whether the run has the same fault plan as the newest run. */
  readonly isComparable: boolean;
}

/** One recovery time across runs: one measure of one workload or system, after one fault. */
export interface Series {
  readonly measure: string;
  readonly subject: string;
  readonly system: string | undefined;
  readonly points: readonly Point[];
  /** The trials with the newest run's fault plan. */
  readonly trials: readonly Trial[];
  /** A summary of the most recent of those trials. */
  readonly summary: TrialSummary;
}

/** All recovery time series of a scenario. The runs must be ordered oldest first. */
export function seriesOf(runs: readonly StoredRun[]): readonly Series[] {
  const newest = runs.at(-1);
  if (newest === undefined) return [];
  const plan = planOf(newest.results);
  const found = runs.flatMap((run) => pointsOf(run, planOf(run.results) === plan));
  const grouped = Map.groupBy(found, ({ key }) => key);
  return [...grouped.values()].flatMap((all) => seriesFrom(all)).toSorted(byInjectionAndMeasure);
}

interface Found extends Point {
  readonly key: string;
  readonly measure: string;
  readonly subject: StoredSubject;
}

/** A series that exists only under older fault plans is dropped. */
function seriesFrom(points: readonly Found[]): readonly Series[] {
  const comparable = points.filter(({ isComparable }) => isComparable);
  const last = comparable.at(-1);
  if (last === undefined) return [];
  const trials = comparable.map(trialOfPoint);
  return [
    {
      measure: last.measure,
      subject: formatSubject(last.subject as Parameters<typeof formatSubject>[0]),
      system: systemOf(last.run.results, last.subject),
      points,
      trials,
      summary: summarizeTrials(trials.slice(-rules.intervalRuns), rules.confidence),
    },
  ];
}

function trialOfPoint({ finding, inconclusiveReason }: Point): Trial {
  return inconclusiveReason === undefined
    ? trialOf(finding)
    : { kind: 'unknown', reason: inconclusiveReason };
}

function pointsOf(run: StoredRun, isComparable: boolean): readonly Found[] {
  const { measurements, assertions } = run.results;
  return measurements.flatMap((raw): Found[] => {
    const { measure, subject } = raw;
    if (!RTO_MEASURES.includes(measure)) return [];
    const key = keyOf(measure, subject);
    const held = assertions
      .filter((one) => one.measure === measure && keyOf(measure, one.finding.subject) === key)
      .toSorted((one, other) => one.atMost - other.atMost)
      .at(0);
    const finding = held?.finding ?? raw;
    const verdict = held?.verdict;
    const reason = inconclusiveReason(run, finding, verdict);
    const limit = held?.atMost;
    return [
      {
        key,
        measure,
        subject,
        run,
        finding,
        inconclusiveReason: reason,
        limit,
        verdict,
        isComparable,
      },
    ];
  });
}

const keyOf = (measure: string, { faultIndex, step, workload, system }: StoredSubject): string =>
  [measure, faultIndex, step, workload, system].join('\n');

/** Why a value is inconclusive, if it is. Such a value is shown but not counted. */
function inconclusiveReason(
  { results: { verdict, inconclusiveReasons, because } }: StoredRun,
  finding: StoredFinding,
  held: Point['verdict'],
): string | undefined {
  if (finding.status === 'unknown') return undefined;
  if (verdict === 'error' || verdict === 'skipped')
    return `the run's verdict was ${verdict}: ${because}`;
  const [reason] = inconclusiveReasons;
  if (reason !== undefined) return reason;
  const isUndecided = finding.status === 'known' && held === 'unknown';
  return isUndecided
    ? 'it could not be determined whether the value is within its limit'
    : undefined;
}

function byInjectionAndMeasure(one: Series, other: Series): number {
  const place = ({ points, measure }: Series) => {
    const subject = points.at(-1)?.finding.subject;
    return (
      ((subject?.faultIndex ?? 0) * 1_000 + (subject?.step ?? 0)) * 10 +
      RTO_MEASURES.indexOf(measure)
    );
  };
  return place(one) - place(other);
}
