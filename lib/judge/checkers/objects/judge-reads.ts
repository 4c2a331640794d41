import { initialState, latestEffect, type Newest, newestOf, type Origin } from './timeline.ts';
import type { ObjectRead, ObjectReadReference, ObjectWrite } from './types.ts';

/** A read during the run, or a final read. A final read begins and ends at Infinity. */
export interface AnyRead extends Pick<ObjectRead, 'checksum' | 'invokedAt' | 'settledAt'> {
  readonly seen: ObjectReadReference;
  readonly isFinal: boolean;
}

/** The anomalies of one read of one object. Several of the last three can apply at once. */
export interface Judgement {
  readonly read: AnyRead;
  readonly corrupt: boolean;
  readonly phantom:
    | { readonly kind: 'failed' | 'before-sent'; readonly write: ObjectWrite }
    | undefined;
  /** The newest write that the read can have seen. */
  readonly held: Origin | undefined;
  /**
   * A write, acknowledged before the read began, that overwrote the version which the read
   * returned.
   */
  readonly staleFor: Origin | undefined;
  /** A deletion, acknowledged before the read began, of the content which the read returned. */
  readonly deletedBy: Origin | undefined;
  /**
   * A write that an earlier, completed read had seen and that overwrote the version which this read
   * returned.
   */
  readonly invertedBy: Origin | undefined;
}

const noAnomaly = {
  corrupt: false,
  phantom: undefined,
  held: undefined,
  staleFor: undefined,
  deletedBy: undefined,
  invertedBy: undefined,
} as const;

/**
 * Checks the reads of one object against a regular register: a read returns the value of the last
 * write before it, or of a concurrent write (Lamport, "On interprocess communication", 1986, part
 * II). Also checks for new-old inversion, which an atomic register forbids.
 */
export function judgeReads(
  writes: readonly ObjectWrite[],
  reads: readonly AnyRead[],
): readonly Judgement[] {
  const origins = writes.map((write): Origin => ({ ...write, write }));
  const done = origins.filter(({ outcome }) => outcome === 'ok');
  const witness = (origin: Origin) => ({ at: origin.settledAt, origin });
  const content = newestOf(done.filter(({ checksum }) => checksum !== undefined).map(witness));
  const deletion = newestOf(done.filter(({ checksum }) => checksum === undefined).map(witness));
  const possible = origins.filter(({ outcome }) => outcome !== 'fail');
  const byChecksum = Map.groupBy([initialState, ...possible], ({ checksum }) => checksum);
  const failed = new Map(
    origins.filter(({ outcome }) => outcome === 'fail').map((one) => [one.checksum, one.write]),
  );
  const candidatesOf = (read: AnyRead) =>
    (byChecksum.get(read.checksum) ?? []).filter(({ invokedAt }) => invokedAt <= read.settledAt);
  const seen = newestOf(
    reads.flatMap((read) => {
      const [origin] = candidatesOf(read).sort((one, other) => one.invokedAt - other.invokedAt);
      return origin === undefined ? [] : [{ at: read.settledAt, origin }];
    }),
  );
  return reads.map((read) => {
    const [held] = candidatesOf(read).sort(latestFirst);
    if (held !== undefined) return outdated(read, held, { content, deletion, seen });
    const early = byChecksum.get(read.checksum)?.[0]?.write;
    if (early !== undefined)
      return { ...noAnomaly, read, phantom: { kind: 'before-sent', write: early } };
    const write = failed.get(read.checksum);
    if (write !== undefined) return { ...noAnomaly, read, phantom: { kind: 'failed', write } };
    return { ...noAnomaly, read, corrupt: true };
  });
}

function latestFirst(one: Origin, other: Origin): number {
  const [a, b] = [latestEffect(one), latestEffect(other)];
  return a === b ? other.invokedAt - one.invokedAt : a < b ? 1 : -1;
}

function outdated(
  read: AnyRead,
  held: Origin,
  known: { readonly content: Newest; readonly deletion: Newest; readonly seen: Newest },
): Judgement {
  const replacedBy = (newest: Newest) => {
    const origin = newest(read.invokedAt);
    return origin !== undefined && origin.invokedAt > latestEffect(held) ? origin : undefined;
  };
  return {
    ...noAnomaly,
    read,
    held,
    staleFor: replacedBy(known.content),
    deletedBy: read.checksum === undefined ? undefined : replacedBy(known.deletion),
    invertedBy: replacedBy(known.seen),
  };
}
