import type { Random } from '../../../lib/core/async/random.ts';

/** How a metronome treats its clients. See images/metronome/metronome.c for each mode. */
export type Mode = 'serve' | 'late' | 'silent' | 'refuse';

/**
 * The mode from `atMs` after the start of the script. `delayMs` is the response delay in mode
 * `late`.
 */
export interface Step {
  readonly atMs: number;
  readonly mode: Mode;
  readonly delayMs?: number;
}

/**
 * Steps in time order. The server serves normally before the first step, and stays in the last one.
 */
export type Script = readonly Step[];

export const kinds = ['refused', 'silent', 'flapping', 'slow start', 'late answers'] as const;
export type Kind = (typeof kinds)[number];

export interface Shape {
  readonly kind: Kind;
  /** The length of the outage, or of the last one if the server flaps. */
  readonly lengthMs: number;
  /** The response delay for `late answers`. It exceeds the deadline of the probes. */
  readonly lateByMs: number;
}

/**
 * For a flapping server: the length of each outage before the last, and of each gap between two.
 */
const FLAP_MS = { shortest: 50, longest: 150 };

/** A script in which the server is down from 0, and recovers permanently at the last step. */
export function scriptOf({ kind, lengthMs, lateByMs }: Shape, random: Random): Script {
  switch (kind) {
    case 'refused':
      return downFor('refuse', 0, lengthMs);
    case 'silent':
      return downFor('silent', 0, lengthMs);
    case 'late answers':
      return [
        { atMs: 0, mode: 'late', delayMs: lateByMs },
        { atMs: lengthMs, mode: 'serve' },
      ];
    case 'slow start':
      return [
        { atMs: 0, mode: 'refuse' },
        { atMs: lengthMs / 3, mode: 'silent' },
        { atMs: lengthMs, mode: 'serve' },
      ];
    case 'flapping':
      return flapping(lengthMs, random);
  }
}

function flapping(lengthMs: number, random: Random): Script {
  const some = () => FLAP_MS.shortest + random.next() * (FLAP_MS.longest - FLAP_MS.shortest);
  const [one, pause, two, otherPause] = [some(), some(), some(), some()];
  return [
    ...downFor('refuse', 0, one),
    ...downFor('refuse', one + pause, two),
    ...downFor('refuse', one + pause + two + otherPause, lengthMs),
  ];
}

const downFor = (mode: Mode, atMs: number, lengthMs: number): Script => [
  { atMs, mode },
  { atMs: atMs + lengthMs, mode: 'serve' },
];
