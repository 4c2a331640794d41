import { countBefore } from '../../core/sequence.ts';
import type { Completion } from '../../history/format/load-events.ts';

/** A read of a named object, with its anomalies. */
export type Judged = Judgement & { readonly name: string };

/**
 * Checks every read by its checksum, treating each object as one register. A write with an unknown
 * outcome may take effect at any time, or never. Concurrent operations may take effect in any order.
 * Results are sorted by object name, with reads during the run before final reads.
 */
export function judgeObjects({ writes, reads, finalReads }: ObjectsHistory): readonly Judged[] {
  const written = Map.groupBy(writes, ({ name }) => name);
  const read = Map.groupBy(
    [...reads.map(readDuringRun), ...finalReads.map(finalRead)],
    ({ name }) => name,
  );
  return [...read.keys()]
    .sort()
    .flatMap((name) =>
      judgeReads(
        written.get(name)?.toSorted(byId) ?? [],
        read.get(name)?.toSorted(byPlace) ?? [],
      ).map((judgement) => ({ name, ...judgement })),
    );
}

type NamedRead = AnyRead & { readonly name: string; readonly place: number };

function readDuringRun({ id, name, checksum, invokedAt, settledAt }: ObjectRead): NamedRead {
  const seen = { read: id };
  return { name, checksum, invokedAt, settledAt, seen, isFinal: false, place: id };
}

function finalRead({ machine, pass, name, checksum, evidence }: FinalObjectRead): NamedRead {
  const seen = { machine, pass, evidence };
  const end = { invokedAt: Number.POSITIVE_INFINITY, settledAt: Number.POSITIVE_INFINITY };
  return { name, checksum, ...end, seen, isFinal: true, place: evidence };
}

function byPlace(one: NamedRead, other: NamedRead): number {
  return Number(one.isFinal) - Number(other.isFinal) || one.place - other.place;
}

function byId(one: ObjectWrite, other: ObjectWrite): number {
  return one.id - other.id;
}

/** A read during the run, or a final read. A final read begins and ends at Infinity. */
interface AnyRead extends Pick<ObjectRead, 'checksum' | 'invokedAt' | 'settledAt'> {
  readonly seen: ObjectReadReference;
  readonly isFinal: boolean;
}

/** The anomalies of one read of one object. Several of the last three can apply at once. */
interface Judgement {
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
function judgeReads(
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
  const candidates = new Map(
    byChecksum.entries().map(([checksum, own]) => [checksum, candidatesAmong(own)]),
  );
  const candidatesOf = (read: AnyRead) => candidates.get(read.checksum)?.(read.settledAt);
  const seen = newestOf(
    reads.flatMap((read) => {
      const origin = candidatesOf(read)?.first;
      return origin === undefined ? [] : [{ at: read.settledAt, origin }];
    }),
  );
  return reads.map((read) => {
    const held = candidatesOf(read)?.latest;
    if (held !== undefined) return outdated(read, held, { content, deletion, seen });
    const early = byChecksum.get(read.checksum)?.[0]?.write;
    if (early !== undefined)
      return { ...noAnomaly, read, phantom: { kind: 'before-sent', write: early } };
    const write = failed.get(read.checksum);
    if (write !== undefined) return { ...noAnomaly, read, phantom: { kind: 'failed', write } };
    return { ...noAnomaly, read, corrupt: true };
  });
}

/**
 * Of the writes of one content that had begun by a time, the first, and the one that may have taken
 * effect last. All deletions of an object have the same content, so there may be many.
 */
function candidatesAmong(
  origins: readonly Origin[],
): (time: number) => Record<'first' | 'latest', Origin | undefined> {
  const sorted = origins.toSorted((one, other) => one.invokedAt - other.invokedAt || 0);
  const latest: Origin[] = [];
  for (const origin of sorted) {
    const before = latest.at(-1);
    latest.push(before === undefined || latestFirst(origin, before) < 0 ? origin : before);
  }
  return (time) => {
    const count = countBefore(sorted, ({ invokedAt }) => invokedAt <= time);
    return { first: count > 0 ? sorted[0] : undefined, latest: latest[count - 1] };
  };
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

/** A write, or the state before the first one. */
type Origin = Pick<ObjectWrite, 'checksum' | 'invokedAt' | 'settledAt' | 'outcome'> & {
  readonly write: ObjectWrite | undefined;
};

/** Evidence, from an operation that completed at `at`, that a write had begun by then. */
interface Witness {
  readonly at: number;
  readonly origin: Origin;
}

/** The initial state: the object is absent. */
const initialState: Origin = {
  checksum: undefined,
  invokedAt: Number.NEGATIVE_INFINITY,
  settledAt: Number.NEGATIVE_INFINITY,
  outcome: 'ok',
  write: undefined,
};

/** The latest time at which a write may have taken effect. Infinity if its outcome is unknown. */
export function latestEffect({ outcome, settledAt }: Origin): number {
  return outcome === 'ok' ? settledAt : Number.POSITIVE_INFINITY;
}

/** Returns the last-invoked write among those witnessed strictly before a time. */
type Newest = (time: number) => Origin | undefined;

/** Builds a lookup for the newest write that was witnessed before any given time. */
function newestOf(witnesses: readonly Witness[]): Newest {
  const sorted = witnesses.toSorted((one, other) => one.at - other.at);
  const newest: Origin[] = [];
  for (const { origin } of sorted) {
    const before = newest.at(-1);
    newest.push(before === undefined || origin.invokedAt > before.invokedAt ? origin : before);
  }
  return (time) => newest[countBefore(sorted, ({ at }) => at < time) - 1];
}

/** One attempt to write a whole object, or to delete it. Times are ms on one monotonic clock. */
export interface ObjectWrite {
  readonly id: number;
  readonly name: string;
  /** A label for findings. The order of writes comes from their times, not from this number. */
  readonly version: number;
  /** The checksum of the content. Undefined for a deletion. */
  readonly checksum: string | undefined;
  readonly invokedAt: number;
  /** Infinity while open. */
  readonly settledAt: number;
  /** `open` is treated as `info`: it is unknown whether and when the write took effect. */
  readonly outcome: Completion['type'] | 'open';
}

/** A read of one object that got a response. */
export interface ObjectRead {
  readonly id: number;
  readonly name: string;
  /** Undefined if the object does not exist. */
  readonly checksum: string | undefined;
  readonly invokedAt: number;
  readonly settledAt: number;
  readonly machine?: string;
}

/** The final state of one object on one machine, read after every write and every `ObjectRead`. */
export interface FinalObjectRead {
  readonly machine: string;
  readonly pass: 'live' | 'restarted';
  readonly name: string;
  readonly checksum: string | undefined;
  /** Position of its event in the history. */
  readonly evidence: number;
}

export interface ObjectsHistory {
  readonly writes: readonly ObjectWrite[];
  readonly reads: readonly ObjectRead[];
  readonly finalReads: readonly FinalObjectRead[];
}

/** Identifies a read: a read during the run by its id, a final read by its machine and pass. */
type ObjectReadReference =
  { readonly read: number } | Pick<FinalObjectRead, 'machine' | 'pass' | 'evidence'>;
