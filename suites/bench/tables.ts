import Table from 'cli-table3';
import type { Timing } from './timing.ts';

/** One row of the timing table. */
export interface Measured {
  readonly what: string;
  readonly timing: Timing;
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
