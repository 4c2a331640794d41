import type { History } from '../../../core/history/events.ts';
import { sum } from '../../../core/lists.ts';
import type { Report } from '../../../core/verdict/report.ts';
import { probesOf } from '../../../judge/measures/history/probes.ts';
import { type FaultFacts, faultsOf } from '../../facts/faults.ts';
import { type Buckets, bucketsOf, bucketWidthMs } from './buckets.ts';
import { type MachineRow, machineRows } from './machine-rows.ts';
import { type Operations, operationsOf } from './operations.ts';
import { type PowerRow, powerRows } from './power-rows.ts';
import { type Recovery, recoveriesOf } from './recoveries.ts';
import { type Span, spansOf } from './spans.ts';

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
        .map(({ t, full, detail }) => ({ t, look: full ? 'full' : 'reduced', label: detail })),
      { everyMs: header.observeEveryMs, shortestMs },
    ),
  }));
}
