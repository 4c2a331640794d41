import { formatMs } from '../../../core/text/duration.ts';
import type { ReadReference, SetResult } from '../../checkers/set/types.ts';
import { placeOf } from '../history/final-reads.ts';
import type { Count } from './checks.ts';

/** The checked history of a set. */
export interface SetRecords {
  readonly result: SetResult;
  /** The number of reads during the run that returned a set. */
  readonly reads: number;
  /** The number of reads that returned something else. */
  readonly malformed: number;
  /** Why the final reads are incomplete, if they are. */
  readonly missing: string | undefined;
  /** The position in the history of each operation, by id. */
  readonly positions: ReadonlyMap<number, number>;
}

/** Counts the elements that are stored more often than they were added. */
export function duplicatesOf(records: SetRecords): Count {
  const { count, examples } = records.result.duplicates;
  return {
    value: count,
    evidence: examples.flatMap(({ seen }) =>
      'read' in seen ? positionsOf([seen.read], records) : [seen.evidence],
    ),
    note: examples
      .slice(0, 3)
      .map(({ value, times, seen }) => `${value} appears ${times} times in ${formatRead(seen)}`)
      .join('; '),
    missing: unreadable(records) ?? records.missing,
  };
}

/**
 * Counts the elements that were read, were missing from a later read, and are present at the end.
 */
export function flickerOf(records: SetRecords): Count {
  const { elements, examples } = records.result.flicker;
  return {
    value: elements,
    evidence: examples.flatMap(({ seenBy, absent }) => positionsOf([seenBy, ...absent], records)),
    note: examples
      .slice(0, 3)
      .map(({ value, durationMs }) => `${value} missing for up to ${formatMs(durationMs)}`)
      .join('; '),
    missing: unread(records) ?? unreadable(records) ?? records.missing,
  };
}

/** Counts the reads that missed a write which was acknowledged before they began. */
export function staleReadsOf(records: SetRecords): Count {
  const { count, examples, worstStalenessMs } = records.result.staleReads;
  const worst = count === 0 ? '' : `; worst lag: ${formatMs(worstStalenessMs)}`;
  return {
    value: count,
    evidence: positionsOf(
      examples.map(({ read }) => read),
      records,
    ),
    note: `of ${records.reads} reads${worst}`,
    missing: unread(records) ?? unreadable(records) ?? records.missing,
  };
}

function unread({ reads, malformed }: SetRecords): string | undefined {
  return reads + malformed === 0 ? 'the set was not read during the run' : undefined;
}

function unreadable({ malformed }: SetRecords): string | undefined {
  return malformed > 0 ? `${malformed} reads did not return a set` : undefined;
}

function positionsOf(ids: readonly number[], { positions }: SetRecords): readonly number[] {
  return ids.flatMap((id) => positions.get(id) ?? []);
}

const formatRead = (seen: ReadReference): string =>
  'read' in seen ? `read #${seen.read}` : placeOf(seen);
