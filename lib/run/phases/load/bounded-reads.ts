import { type ElementRange, joinElements } from '../../../history/set-reads.ts';
import type { Client, DataModel, Operation, Outcome } from '../../../model/scenario/system.ts';
import { SEGMENT_ELEMENTS, segmentOf } from '../../../model/scenario/workload.ts';

/** Sends one operation through a client. */
export type Invoke = (client: Client, operation: Operation) => Promise<Outcome>;

/** A failover loses or delays the newest writes, so every read covers this many segments of them. */
const NEWEST_SEGMENTS = 3;

/** A set of up to this many segments is read whole, and stored as a plain list. */
const WHOLE_SEGMENTS = NEWEST_SEGMENTS + 1;

/**
 * Sends the operations of a set so that a read costs the same, however large the set has grown. Whole
 * reads would fill the disk, and would at last miss their deadline, which counts as downtime.
 *
 * A read of a large set covers the newest segments, and one of the older ones in turn. A segment is
 * new by its acknowledged adds. So the first reads after an outage still cover the last writes before it.
 *
 * @param firstId the first operation id. The adds before it were sent before the load was stopped.
 */
export function boundedReads(
  { readsRanges }: Pick<DataModel, 'readsRanges'>,
  firstId: number,
): Invoke {
  const segments = new Set(
    Array.from({ length: Math.ceil(firstId / SEGMENT_ELEMENTS) }, (_, at) => at),
  );
  let turn = 0;
  const nextRanges = (): readonly ElementRange[] => {
    const older = [...segments].sort((one, other) => one - other);
    const newest = older.splice(-NEWEST_SEGMENTS);
    turn %= older.length;
    return rangesOf([...older.slice(turn, turn + 1), ...newest]);
  };
  return async (client, operation) => {
    if (operation.f !== 'read') {
      const outcome = await client.invoke(operation);
      if (outcome.type === 'ok') segments.add(segmentOf(Number(operation.value)));
      return outcome;
    }
    if (segments.size <= WHOLE_SEGMENTS) return client.invoke(operation);
    const within = readsRanges && nextRanges().map((range) => [...range]);
    const outcome = await client.invoke({ ...operation, value: within ?? null });
    const { type, value } = outcome;
    // The checks report a result that is no list of numbers.
    if (type !== 'ok' || !Array.isArray(value) || !value.every((one) => typeof one === 'number'))
      return outcome;
    turn += 1;
    return { ...outcome, value: { ...(within && { within }), elements: joinElements(value) } };
  };
}

/** One range for each series of consecutive segments. */
const rangesOf = (segments: readonly number[]): readonly ElementRange[] =>
  joinElements(segments).map((part) => {
    const [from, until] = typeof part === 'number' ? [part, part + 1] : part;
    return [from * SEGMENT_ELEMENTS, until * SEGMENT_ELEMENTS];
  });
