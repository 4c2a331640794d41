import { type VerdictKind, worst } from '../../core/verdict/verdict.ts';
import { type Cell, cellOf, type SeriesWithDrift } from './cell.ts';
import { type Drifts, driftsOf } from './drift.ts';
import { rules } from './rules.ts';
import { type Series, seriesOf } from './series.ts';
import type { StoredRun } from './stored-run.ts';
import { systemsOf } from './systems.ts';

/** One scenario with all its runs. */
export interface Row {
  readonly scenario: string;
  readonly title: string;
  readonly topology: string;
  /** Oldest first. */
  readonly runs: readonly StoredRun[];
  /** The runs from the latest nightly run; if there are none, only the newest run. */
  readonly shown: readonly StoredRun[];
  readonly isOfNight: boolean;
  /** The verdict of the run before the shown runs, if it was different. */
  readonly was: VerdictKind | undefined;
  /** The result of the whole runs. */
  readonly whole: Cell;
  /** One cell per system. */
  readonly cells: readonly Cell[];
  readonly series: readonly SeriesWithDrift[];
}

/** The results of many runs, compared over time. */
export interface Trend {
  /** Oldest first. */
  readonly runs: readonly StoredRun[];
  /** The first and last start time in the latest nightly run; undefined if there are no runs. */
  readonly night: { readonly from: string; readonly until: string } | undefined;
  /** Columns of the matrix. */
  readonly systems: readonly string[];
  readonly rows: readonly Row[];
  /** The number of statistical tests that drift detection ran. */
  readonly tests: number;
}

/** Computes the trend. It is a pure function of the stored runs. */
export function trendOf(runs: readonly StoredRun[]): Trend {
  const night = nightlyWindow(runs);
  const drafts = [...Map.groupBy(runs, ({ results }) => results.scenario).values()].map((own) => ({
    runs: own,
    series: seriesOf(own),
  }));
  const drifts = driftsOf(drafts.flatMap(({ series }) => series.map(({ trials }) => trials)));
  const watched = withDrifts(
    drafts.flatMap(({ series }) => series),
    drifts,
  );
  const rows = drafts
    .map(({ runs: own, series }) =>
      rowOf(
        own,
        series.flatMap((one) => watched.get(one) ?? []),
        night,
      ),
    )
    .toSorted(byName);
  return {
    runs,
    night,
    systems: [...new Set(runs.flatMap(({ results }) => systemsOf(results)))].toSorted(),
    rows,
    tests: drifts.tests,
  };
}

function withDrifts(
  series: readonly Series[],
  drifts: Drifts,
): ReadonlyMap<Series, SeriesWithDrift> {
  return new Map(series.map((one, index) => [one, { ...one, drift: drifts.found[index] }]));
}

function nightlyWindow(runs: readonly StoredRun[]): Trend['night'] {
  const until = runs.at(-1)?.results.startedAt;
  if (until === undefined) return undefined;
  const earliest = Date.parse(until) - rules.nightMs;
  const first = runs.find(({ results }) => Date.parse(results.startedAt) >= earliest);
  return { from: first?.results.startedAt ?? until, until };
}

function rowOf(
  runs: readonly StoredRun[],
  series: readonly SeriesWithDrift[],
  night: Trend['night'],
): Row {
  const inNight = runs.filter(({ results }) => results.startedAt >= (night?.from ?? ''));
  const shown = inNight.length > 0 ? inNight : runs.slice(-1);
  const before = runs.at(-shown.length - 1)?.results.verdict;
  const newest = runs.at(-1)?.results;
  const sources = { runs, shown, series };
  const systems = [...new Set(runs.flatMap(({ results }) => systemsOf(results)))];
  const whole = cellOf(undefined, sources);
  return {
    scenario: newest?.scenario ?? '',
    title: newest?.title ?? '',
    topology: newest?.topology?.name ?? systems.join(', '),
    runs,
    shown,
    isOfNight: inNight.length > 0,
    was: before === whole.kind ? undefined : before,
    whole,
    cells: systems.toSorted().map((system) => cellOf(system, sources)),
    series,
  };
}

function byName(one: Row, other: Row): number {
  const [a, b] = [one, other].map(({ topology, scenario }) => `${topology}\n${scenario}`);
  return (a ?? '') < (b ?? '') ? -1 : 1;
}

/** The worst verdict of the latest nightly run. */
export const verdictOf = ({ rows }: Trend): VerdictKind =>
  worst(rows.filter(({ isOfNight }) => isOfNight).flatMap(({ whole }) => whole.kind ?? []));

/** Whether anything in a row is flaky or drifting. */
export const isMarked = ({ whole, cells }: Row): boolean =>
  [whole, ...cells].some((cell) => cell.steadiness.isFlaky || cell.drifting.length > 0);
