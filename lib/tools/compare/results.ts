import { concatenated } from '../../core/sequence.ts';
import { formatMs } from '../../core/text/duration.ts';
import { repairsOf } from '../../history/harness-log.ts';
import { probesOf } from '../../judge/measures/history/probes.ts';
import { summarizeLatency } from '../../judge/statistics/latency-histogram.ts';
import { busyHostIn } from '../../judge/verdict/host-overload.ts';
import type { Finding } from '../../judge/verdict/measure.ts';
import type { Report } from '../../judge/verdict/report.ts';
import type { VerdictKind } from '../../judge/verdict/verdict.ts';

/** A run that gave no result. */
export interface NoResult {
  readonly kind: Extract<VerdictKind, 'unknown' | 'error'>;
  readonly because: string;
}

/** A measured value, a lower bound, or the reason why there is neither. */
export type Value =
  | { readonly status: 'known'; readonly value: number; readonly resolution: number }
  | { readonly status: 'censored'; readonly atLeast: number }
  | { readonly status: 'unknown'; readonly reason: string };

export interface FaultResult {
  readonly rtoMs: Value;
  readonly rpoMs: Value;
  readonly lostWrites: Value;
  readonly splitBrain: boolean;
  /** What an operator had to do before all nodes could be read. */
  readonly repairs: readonly string[];
  /** Whether the host was overloaded during the outage, which may have made it longer. */
  readonly slowHost: boolean;
}

export interface BaselineResult {
  readonly writesPerSecond: number;
  readonly p50Ms: number;
  readonly p99Ms: number;
}

export interface Run<Result> {
  /** The run's folder, relative to that of the comparison. Undefined if it did not start. */
  readonly folder: string | undefined;
  readonly result: Result | NoResult;
}

export interface ComparisonResults {
  readonly title: string;
  readonly tookMs: number;
  readonly topologies: readonly {
    readonly name: string;
    readonly noFault: Run<BaselineResult>;
    readonly faults: readonly (Run<FaultResult> & { readonly name: string })[];
  }[];
}

export const isMissing = (result: object): result is NoResult => 'because' in result;

function noResultOf({ verdict: { kind, because } }: Report): NoResult | undefined {
  if (kind !== 'error' && kind !== 'skipped') return undefined;
  return { kind: kind === 'error' ? 'error' : 'unknown', because };
}

function toValue(finding: Finding | undefined): Value {
  if (finding === undefined) return { status: 'unknown', reason: 'the run did not measure it' };
  if (finding.status === 'unknown') return { status: 'unknown', reason: finding.reason };
  if (finding.status === 'censored') return { status: 'censored', atLeast: finding.atLeast };
  if (finding.notApplicable !== undefined) {
    return { status: 'unknown', reason: finding.notApplicable };
  }
  return { status: 'known', value: finding.value, resolution: finding.resolution };
}

/** The least that a value is known to be. */
export const atLeast = (value: Value): number =>
  value.status === 'known' ? value.value : value.status === 'censored' ? value.atLeast : 0;

export function faultResultOf(report: Report): FaultResult | NoResult {
  const { history, measurements, verdict } = report;
  const [reason] = verdict.inconclusiveReasons;
  const worst = (name: string): Value => {
    const found = measurements.find(({ measure }) => measure.name === name)?.findings ?? [];
    const [value = toValue(undefined)] = found
      .map(toValue)
      .toSorted((one, other) => atLeast(other) - atLeast(one));
    // An inconclusive run still proves a loss, but neither a time nor the absence of a loss.
    const holds = reason === undefined || (name !== 'rto.all' && atLeast(value) > 0);
    return holds ? value : { status: 'unknown', reason };
  };
  const rtoMs = worst('rto.all');
  const from = history.events.of('injected')[0]?.t ?? 0;
  return (
    noResultOf(report) ?? {
      rtoMs,
      rpoMs: worst('rpo'),
      lostWrites: worst('lost-writes'),
      splitBrain: atLeast(worst('two-primaries')) > 0,
      repairs: repairsOf(history),
      slowHost: busyHostIn(history, { from, until: from + atLeast(rtoMs) }) !== undefined,
    }
  );
}

const READS = ['read', 'receive'];

/** The acknowledged writes that began and ended during the control, in which nothing is wrong. */
export function baselineResultOf(report: Report): BaselineResult | NoResult {
  const { history, verdict } = report;
  const [from, until] = (['injected', 'healed'] as const).map(
    (type) => history.events.of(type)[0]?.t,
  );
  const failure = noResultOf(report);
  if (failure !== undefined || from === undefined || until === undefined) {
    return failure ?? { kind: 'unknown', because: verdict.because };
  }
  const writes = concatenated(
    history.header.workloads.map((workload) => probesOf(history, workload)),
  )
    .filter(({ f, outcome }) => outcome === 'ok' && !READS.includes(f))
    .filter(({ due, settledAt }) => due >= from && settledAt <= until);
  const { latencies } = summarizeLatency(writes.map(({ due, settledAt }) => settledAt - due));
  if (latencies === undefined) return { kind: 'unknown', because: 'no write succeeded' };
  const writesPerSecond = Math.round((1_000 * writes.length) / (until - from));
  return { writesPerSecond, p50Ms: latencies.p50Ms, p99Ms: latencies.p99Ms };
}

/** `pass` means that every value was measured. Data loss is a result here, and no failure. */
export const verdictOf = ({ topologies }: ComparisonResults): VerdictKind =>
  verdictOfRuns(topologies.flatMap(({ noFault, faults }) => [noFault, ...faults]));

export function verdictOfRuns(runs: readonly Run<BaselineResult | FaultResult>[]): VerdictKind {
  const kinds = runs.flatMap(({ result }) => {
    if (isMissing(result)) return result.kind;
    return 'rtoMs' in result && unknownsOf(result).length > 0 ? 'unknown' : [];
  });
  return kinds.includes('error') ? 'error' : kinds.length > 0 ? 'unknown' : 'pass';
}

/** Why values of a run are missing. A lower bound of 0 says nothing. */
export const unknownsOf = ({ rtoMs, lostWrites }: FaultResult): readonly string[] => [
  ...new Set([
    ...[rtoMs, lostWrites].flatMap((value) => (value.status === 'unknown' ? value.reason : [])),
    ...(lostWrites.status === 'censored' && lostWrites.atLeast === 0
      ? ['not every node could be read']
      : []),
  ]),
];

export const losesData = ({ result }: Run<FaultResult>): boolean =>
  !isMissing(result) && atLeast(result.lostWrites) > 0;

export function formatTime(value: Value): string {
  if (value.status === 'unknown') return 'unknown';
  const time = atLeast(value) === 0 ? '0 s' : formatMs(atLeast(value));
  return value.status === 'known' ? time : `> ${time}`;
}
