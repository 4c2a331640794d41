import { type FinalRead, type FinalReads, placeBeforeRebuild } from '../history/final-reads.ts';
import type { Probe } from '../history/probes.ts';

/** An attempt to add a number to a set. */
export type Added = Probe & { readonly value: number };

/** How a node differed from the cluster before Blackstart rebuilt it. */
export interface RebuiltNode {
  /** Its name in notes. */
  readonly place: string;
  readonly read: FinalRead<number>;
  /** The elements that no node has after the rebuild, except for `undecided`. */
  readonly own: readonly number[];
  /**
   * Such elements whose write had an unknown outcome. An old primary has them after every failover
   * under load, and no client relies on them.
   */
  readonly undecided: readonly number[];
  /** The acknowledged elements that it lacked, if lag does not explain that. */
  readonly lacking: ReadonlySet<number>;
}

/** Compares each read before a rebuild with the final reads that follow it. */
export function rebuiltNodes(
  adds: readonly Added[],
  { reads, beforeRebuild }: FinalReads<number>,
): readonly RebuiltNode[] {
  return beforeRebuild.map((read) => {
    const open = valuesOf(adds.filter(({ outcome }) => outcome === 'info' || outcome === 'open'));
    const kept = elementsOf(reads.filter(({ pass }) => pass === read.pass));
    const discarded = read.elements.filter((element) => !kept.has(element));
    const earlier = reads.filter(
      ({ machine, evidence }) => machine === read.machine && evidence < read.evidence,
    );
    return {
      place: placeBeforeRebuild(read),
      read,
      own: discarded.filter((element) => !open.has(element)),
      undecided: discarded.filter((element) => open.has(element)),
      lacking: lackingIn(read, adds, elementsOf(earlier)),
    };
  });
}

/**
 * A node applies the writes of one server in that server's order. So a write is not just late if
 * the node has one that the same server got after it, or if the node has had it before.
 */
function lackingIn(
  read: FinalRead<number>,
  adds: readonly Added[],
  heldBefore: ReadonlySet<number>,
): ReadonlySet<number> {
  const held = elementsOf([read]);
  const acknowledged = adds.filter(({ outcome }) => outcome === 'ok');
  const byServer = [...Map.groupBy(acknowledged, ({ machine }) => machine).values()];
  return valuesOf(
    byServer.flatMap((writes) => {
      const reachedAt = writes
        .filter(({ value }) => held.has(value))
        .reduce((latest, { invokedAt }) => Math.max(latest, invokedAt), Number.NEGATIVE_INFINITY);
      return writes.filter(
        ({ value, settledAt }) =>
          !held.has(value) && (settledAt < reachedAt || heldBefore.has(value)),
      );
    }),
  );
}

const valuesOf = (adds: readonly Added[]): ReadonlySet<number> =>
  new Set(adds.map(({ value }) => value));

const elementsOf = (reads: readonly FinalRead<number>[]): ReadonlySet<number> =>
  new Set(reads.flatMap(({ elements }) => elements));
