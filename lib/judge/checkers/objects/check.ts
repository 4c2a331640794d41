import { type AnyRead, type Judgement, judgeReads } from './judge-reads.ts';
import type { FinalObjectRead, ObjectRead, ObjectsHistory, ObjectWrite } from './types.ts';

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
