import {
  type AnswerSource,
  type UnreadableAnswer,
  UnreadableError,
} from '../errors/unreadable-answer.ts';
import type { Clock } from './clock.ts';

/** For how long answers must have been unreadable to end a run. */
export const UNREADABLE_FOR_MS = {
  /** During a wait. It is longer than any partial answers of a node that starts or stops. */
  early: 20_000,
  /** At the end of a wait that has timed out, and would otherwise blame the cluster. */
  atLimit: 5_000,
};

/** A series ends if no answer comes for this long. */
const SILENT_MS = 5_000;

/** The unreadable answers of one source, since its last other result. */
export interface UnreadableSeries {
  /** Takes each result, with undefined for a readable answer and for any other error. */
  note(unreadable: UnreadableAnswer | undefined): void;
  /** @throws UnreadableError if the series has lasted that long, and still goes on */
  assertShorter(than: keyof typeof UNREADABLE_FOR_MS): void;
}

export function unreadableSeries(
  clock: Pick<Clock, 'now'>,
  source?: AnswerSource,
): UnreadableSeries {
  let series: { unreadable: UnreadableAnswer; from: number; until: number } | undefined;
  return {
    note: (unreadable) => {
      const until = clock.now();
      series = unreadable && { unreadable, from: series?.from ?? until, until };
    },
    assertShorter: (than) => {
      if (series === undefined || clock.now() - series.until > SILENT_MS) return;
      if (series.until - series.from >= UNREADABLE_FOR_MS[than])
        throw new UnreadableError(series.unreadable, source);
    },
  };
}
