import { monotonicClock } from '../../../lib/core/async/clock.ts';
import { seededRandom } from '../../../lib/core/async/random.ts';
import { checkSet } from '../../../lib/judge/checkers/set/check.ts';
import type { Add, Read, SetHistory } from '../../../lib/judge/checkers/set/types.ts';

/** The size of the generated history of a grow-only set. */
export interface SetSize {
  readonly elements: number;
  /** Reads during the run, evenly spaced. Each returns all elements added so far. */
  readonly reads: number;
}

export interface SetSpeed extends SetSize {
  /** The total number of elements that all reads returned. */
  readonly sightings: number;
  /** The time of the check alone. */
  readonly ms: number;
}

/** Generates a correct history, and times its check. */
export function setSpeed(size: SetSize): SetSpeed {
  const history = correctHistory(size);
  const startedAt = monotonicClock.now();
  const { lost, staleReads, flicker } = checkSet(history);
  const ms = monotonicClock.now() - startedAt;
  if (lost.count + staleReads.count + flicker.count > 0) throw new Error('expected no finding');
  const sightings = history.reads.reduce((sum, { elements }) => sum + elements.length, 0);
  return { ...size, sightings, ms };
}

/** One add per millisecond, each acknowledged within 20 ms. No read misses an acknowledged add. */
function correctHistory({ elements, reads }: SetSize): SetHistory {
  const { next } = seededRandom(1, 'set-speed');
  const adds = Array.from({ length: elements }, (_, value): Add => {
    return { id: value, value, invokedAt: value, settledAt: value + 20 * next(), outcome: 'ok' };
  });
  const all = Int32Array.from(adds, ({ value }) => value);
  const finalReads = ['a', 'b', 'c'].flatMap((machine, at) => [
    { machine, pass: 'live' as const, elements: all, evidence: at },
    { machine, pass: 'restarted' as const, elements: all, evidence: at + 3 },
  ]);
  return { adds, reads: evenReads(reads, all), finalReads };
}

function evenReads(count: number, all: Int32Array): readonly Read[] {
  return Array.from({ length: count }, (_, id): Read => {
    const invokedAt = Math.floor(((id + 1) * all.length) / count);
    return { id, invokedAt, settledAt: invokedAt + 50, elements: all.subarray(0, invokedAt) };
  });
}
