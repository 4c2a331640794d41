import Table from 'cli-table3';
import type { FaultLatency } from './faults/latency.ts';
import type { Start } from './startup/cluster-start.ts';
import type { Timing } from './timing.ts';

/** One row of the timing table. */
export interface Measured {
  readonly what: string;
  readonly timing: Timing;
}

/** The same effect, produced by Blackstart and by a baseline. */
export interface Comparison {
  readonly effect: string;
  readonly ours: Timing;
  /** The uncertainty of our own time. No ratio is shown if it exceeds the time itself. */
  readonly uncertaintyMs: number;
  readonly way: string;
  readonly plain: Timing;
}

/** A performance target, in ms. */
export interface PerformanceTarget {
  readonly what: string;
  readonly foundMs: number;
  readonly atMostMs: number;
}

export function timingTable(rows: readonly Measured[]): string {
  return table(
    ['what', 'median', 'p95', 'from', 'to', 'repeats'],
    rows.map(({ what, timing }) => [what, ...cells(timing)]),
  );
}

export function startTable(starts: readonly Start[]): string {
  return table(
    [
      'cluster',
      'Blackstart',
      'from',
      'to',
      'baseline',
      'median',
      'from',
      'to',
      'baseline / Blackstart',
    ],
    starts.map(({ what, ours, way, plain }) => [
      what,
      ...[ours.medianMs, ours.minMs, ours.maxMs].map(inMs),
      way,
      ...[plain.medianMs, plain.minMs, plain.maxMs].map(inMs),
      (plain.medianMs / ours.medianMs).toFixed(1),
    ]),
  );
}

/**
 * The start time targets. A cluster whose image has prepared data may take three times as long
 * without it.
 */
export const startTargets = (starts: readonly Start[]): readonly PerformanceTarget[] => [
  ...starts.map(({ what, ours, limitMs }) => ({
    what: `${what} ready (median)`,
    foundMs: ours.medianMs,
    atMostMs: limitMs,
  })),
  ...starts
    .filter(({ prepared }) => prepared === 'in the image')
    .map(({ what, plain, limitMs }) => ({
      what: `${what} ready from scratch (median)`,
      foundMs: plain.medianMs,
      atMostMs: 3 * limitMs,
    })),
];

export function faultTable(rows: readonly FaultLatency[]): string {
  return table(
    ['fault', 'median', 'p95', 'from', 'to', 'repeats', '±', 'checks first'],
    rows.map(({ kind, fromOrder, uncertainty, fromCall }) => [
      kind,
      ...cells(fromOrder),
      inMs(uncertainty.medianMs),
      inMs(fromCall.medianMs - fromOrder.medianMs),
    ]),
  );
}

export function comparisonTable(rows: readonly Comparison[]): string {
  return table(
    ['effect', 'Blackstart', 'p95', 'baseline', 'median', 'p95', 'baseline / Blackstart'],
    rows.map(({ effect, ours, uncertaintyMs, way, plain }) => [
      effect,
      inMs(ours.medianMs),
      inMs(ours.p95Ms),
      way,
      inMs(plain.medianMs),
      inMs(plain.p95Ms),
      uncertaintyMs < ours.medianMs
        ? (plain.medianMs / ours.medianMs).toFixed(1)
        : `known to ± ${inMs(uncertaintyMs)}`,
    ]),
  );
}

export const targetLine = ({ what, foundMs, atMostMs }: PerformanceTarget): string =>
  `${what}: ${inMs(foundMs)} (target: at most ${inMs(atMostMs)}) ${foundMs <= atMostMs ? 'met' : 'NOT MET'}`;

const cells = ({ medianMs, p95Ms, minMs, maxMs, repeats }: Timing): readonly string[] => [
  ...[medianMs, p95Ms, minMs, maxMs].map(inMs),
  String(repeats),
];

/** Two digits below 1 ms, one below 10 ms. */
export function inMs(ms: number): string {
  const size = Math.abs(ms);
  const digits = size >= 9.95 ? 0 : size >= 0.995 ? 1 : 2;
  return `${Number(ms.toFixed(digits))} ms`;
}

export function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const made = new Table({ head: [...head], style: { head: [], border: [] } });
  for (const row of rows) made.push([...row]);
  return made.toString();
}
