import type { WorkloadFacts } from '../../../core/history/format/header.ts';
import { sum } from '../../../core/lists.ts';
import type { Probe } from '../../../judge/measures/history/probes.ts';

/** A workload in equal steps of time, counted by due time. Position i begins at i * bucketMs. */
export interface Buckets {
  readonly ok: readonly number[];
  readonly fail: readonly number[];
  /** Operations with an unknown outcome: `info`, or never answered. */
  readonly info: readonly number[];
  /** Latencies of successful operations in ms, from their due time; null if there was none. */
  readonly p50: readonly (number | null)[];
  readonly p99: readonly (number | null)[];
  readonly max: readonly (number | null)[];
  /**
   * For each client, the buckets with an operation that was not served in time: `[client, from,
   * to]`, `to` exclusive.
   */
  readonly bad: readonly (readonly [client: number, from: number, to: number])[];
}

/** The number of bucket values that a page may hold: about 1 MB. */
const BUDGET = 200_000;
const widthsMs = [100, 200, 500, 1_000, 2_000, 5_000, 10_000, 30_000, 60_000];

/** 100 ms, or more if a long run needs it to keep its page below 3 MB. */
export function bucketWidthMs(endMs: number, workloads: readonly WorkloadFacts[]): number {
  const valuesPerBucket = sum(workloads, ({ lanes: clientCount }) => 6 + clientCount / 2);
  const fits = (ms: number) => (endMs / ms) * valuesPerBucket <= BUDGET;
  return widthsMs.find(fits) ?? Math.ceil((endMs * valuesPerBucket) / BUDGET);
}

/** Counts and latencies of probes per bucket; extremes are kept, however wide the bucket. */
export function bucketsOf(probes: readonly Probe[], endMs: number, bucketMs: number): Buckets {
  const length = Math.floor(endMs / bucketMs) + 1;
  const filled = Map.groupBy(probes, ({ due }) => Math.floor(due / bucketMs));
  const all = Array.from({ length }, (_, i) => filled.get(i) ?? []);
  const latencies = all.map(latenciesOf);
  return {
    ok: all.map((each) => count(each, 'ok')),
    fail: all.map((each) => count(each, 'fail')),
    info: all.map((each) => count(each, 'info') + count(each, 'open')),
    p50: latencies.map((sorted) => nearestRank(sorted, 0.5)),
    p99: latencies.map((sorted) => nearestRank(sorted, 0.99)),
    max: latencies.map((sorted) => nearestRank(sorted, 1)),
    bad: badStretches(all),
  };
}

const count = (probes: readonly Probe[], wanted: Probe['outcome']): number =>
  probes.filter(({ outcome }) => outcome === wanted).length;

function latenciesOf(probes: readonly Probe[]): readonly number[] {
  return probes
    .filter(({ outcome }) => outcome === 'ok')
    .map(({ due, settledAt }) => Math.round((settledAt - due) * 10) / 10)
    .sort((one, other) => one - other);
}

function nearestRank(sorted: readonly number[], share: number): number | null {
  return sorted[Math.ceil(sorted.length * share) - 1] ?? null;
}

/** A bucket in which a client has no operation neither ends nor begins a stretch of failures. */
function badStretches(buckets: readonly (readonly Probe[])[]): [number, number, number][] {
  const stretches: [number, number, number][] = [];
  const open = new Map<number, [number, number, number]>();
  for (const [i, probes] of buckets.entries()) {
    for (const [client, own] of Map.groupBy(probes, (probe) => probe.clientIndex)) {
      const stretch = open.get(client);
      if (own.every(({ good }) => good)) open.delete(client);
      else if (stretch !== undefined) stretch[2] = i + 1;
      else {
        const begun: [number, number, number] = [client, i, i + 1];
        open.set(client, begun);
        stretches.push(begun);
      }
    }
  }
  return stretches;
}
