import { sum } from '../../../core/lists.ts';
import { countBefore, numbersOf, type Sequence } from '../../../core/sequence.ts';
import type { History } from '../../../history/events.ts';
import type { WorkloadFacts } from '../../../history/format/header.ts';
import { type Probe, probesOf } from '../../../judge/measures/history/probes.ts';
import type { Report } from '../../../judge/verdict/report.ts';
import { type FaultFacts, faultsOf } from '../../facts/faults.ts';
import { stateChangesOf } from '../../facts/state-changes.ts';
import { type MachineRow, machineRows } from './machine-rows.ts';
import { type Operations, operationsOf } from './operations.ts';
import { type PowerRow, powerRows } from './power-rows.ts';
import { type Recovery, recoveriesOf } from './recoveries.ts';
import { type Sample, type Span, spansOf } from './spans.ts';

export interface TimelineWorkload extends Buckets {
  readonly name: string;
  readonly system: string;
  readonly clients: number;
  readonly deadlineMs: number;
  readonly downtime: readonly Recovery[];
  readonly operations: Operations;
}

/** The data that the browser draws. All times are in ms since the run began. */
export interface TimelineData {
  readonly startedAt: string;
  readonly endMs: number;
  readonly bucketMs: number;
  /** The default view: from the steady phase to the end of settling. */
  readonly view: readonly [from: number, to: number];
  readonly phases: readonly { readonly name: string; readonly from: number; readonly to: number }[];
  readonly faults: readonly Pick<
    FaultFacts,
    'index' | 'step' | 'number' | 'label' | 'machines' | 'from' | 'to'
  >[];
  readonly workloads: readonly TimelineWorkload[];
  /** The states in which a failure differs from the periods that went well. */
  readonly changes: readonly { readonly name: string; readonly spans: readonly Span[] }[];
  readonly power: readonly PowerRow[];
  readonly machines: readonly MachineRow[];
  readonly redundancy: readonly {
    readonly system: string;
    readonly spans: readonly Span[];
    readonly downtime: readonly Recovery[];
  }[];
}

/** A page holds at most this many single operations: 0.8 MB. */
const OPERATIONS = 20_000;

/** A report's history, reduced to what fits a screen. */
export function timelineData(report: Report): TimelineData {
  const { history } = report;
  const { header } = history;
  const { endMs } = history.events;
  const bucketMs = bucketWidthMs(endMs, header.workloads);
  const shortestMs = bucketMs > 100 ? bucketMs : 0;
  const phases = phasesOf(history, endMs);
  const probes = header.workloads.map((workload) => probesOf(history, workload));
  const total = sum(probes, ({ length }) => length);
  const budget = total <= OPERATIONS ? total : Math.floor(OPERATIONS / header.workloads.length);
  return {
    startedAt: header.startedAt,
    endMs,
    bucketMs,
    view: viewOf(phases, endMs),
    phases,
    faults: faultsOf(history).map(({ index, step, number, label, machines, from, to }) => ({
      index,
      step,
      number,
      label,
      machines,
      from,
      to,
    })),
    workloads: header.workloads.map(({ name, system, lanes: clientCount, deadlineMs }, i) => {
      const own = probes[i] ?? [];
      return {
        name,
        system,
        clients: clientCount,
        deadlineMs,
        downtime: recoveriesOf(report, 'rto.all', { workload: name }),
        operations: operationsOf(own, budget),
        ...bucketsOf(own, endMs, bucketMs),
      };
    }),
    changes: stateChangesOf(report).map(({ sources, text, periods }) => ({
      name: sources.length > 1 ? `${sources.length} machines` : (sources[0] ?? 'virtual IP'),
      spans: periods.map((period) => ({
        ...period,
        look: 'reduced',
        label: sources.length > 1 ? `${text} (${sources.join(', ')})` : text,
      })),
    })),
    power: powerRows(history),
    machines: machineRows(history, shortestMs),
    redundancy: redundancyRows(history, shortestMs).map((row) => ({
      ...row,
      downtime: recoveriesOf(report, 'rto.redundancy', { system: row.system }),
    })),
  };
}

function phasesOf({ events }: History, endMs: number): TimelineData['phases'] {
  const phases = events.of('phase');
  return phases.map(({ phase, t }, i) => ({
    name: phase,
    from: t,
    to: phases[i + 1]?.t ?? endMs,
  }));
}

function viewOf(phases: TimelineData['phases'], endMs: number): TimelineData['view'] {
  const from = phases.find(({ name }) => name === 'steady')?.from ?? 0;
  const to = phases.find(({ name }) => name === 'final')?.from ?? endMs;
  return to > from ? [from, to] : [0, endMs];
}

function redundancyRows({ header, events }: History, shortestMs: number) {
  const reports = events.of('redundancy');
  return [...Map.groupBy(reports, ({ system }) => system)].map(([system, own]) => ({
    system,
    spans: spansOf(
      own
        .toSorted((one, other) => one.t - other.t)
        .map(
          ({ t, full, detail }): Sample => ({ t, look: full ? 'full' : 'reduced', label: detail }),
        ),
      { everyMs: header.observeEveryMs, shortestMs },
    ),
  }));
}

/** A workload in equal steps of time, counted by due time. Position i begins at i * bucketMs. */
interface Buckets {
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

/**
 * Counts and latencies of probes per bucket; extremes are kept, however wide the bucket.
 *
 * @param probes in order of due time
 */
export function bucketsOf(probes: Sequence<Probe>, endMs: number, bucketMs: number): Buckets {
  const startOf = (bucket: number): number =>
    countBefore(probes, ({ due }) => Math.floor(due / bucketMs) < bucket);
  const all = Array.from({ length: Math.floor(endMs / bucketMs) + 1 }, (_, i) =>
    probes.slice(startOf(i), startOf(i + 1)),
  );
  const figures = all.map((bucket) => figuresOf([...bucket]));
  return {
    ok: figures.map(({ ok }) => ok),
    fail: figures.map(({ fail }) => fail),
    info: figures.map(({ info }) => info),
    p50: figures.map(({ p50 }) => p50),
    p99: figures.map(({ p99 }) => p99),
    max: figures.map(({ max }) => max),
    bad: badStretches(all),
  };
}

function figuresOf(probes: readonly Probe[]): {
  [Key in Exclude<keyof Buckets, 'bad'>]: Buckets[Key][number];
} {
  const served = probes.filter(({ outcome }) => outcome === 'ok');
  const fail = probes.filter(({ outcome }) => outcome === 'fail').length;
  const latencies = numbersOf(
    served,
    ({ due, settledAt }) => Math.round((settledAt - due) * 10) / 10,
  ).sort();
  const nearestRank = (share: number): number | null =>
    latencies[Math.ceil(latencies.length * share) - 1] ?? null;
  return {
    ok: served.length,
    fail,
    info: probes.length - served.length - fail,
    p50: nearestRank(0.5),
    p99: nearestRank(0.99),
    max: nearestRank(1),
  };
}

/** A bucket in which a client has no operation neither ends nor begins a stretch of failures. */
function badStretches(buckets: readonly Sequence<Probe>[]): [number, number, number][] {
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
