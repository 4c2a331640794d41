import { CLIENTS } from '../../../core/cluster/network.ts';
import { UsageError } from '../../../core/errors/errors.ts';
import type { Direction } from '../../../core/history/links.ts';

/**
 * The directions that a partition cuts. The shapes are pure functions, modelled on Jepsen's
 * partitions (jepsen.nemesis).
 */
export type Cut = readonly Direction[];

/** Cuts traffic from one group to the other. */
export const oneWay = (from: readonly string[], to: readonly string[]): Cut =>
  from.flatMap((one) => to.map((other) => ({ from: one, to: other })));

/** Cuts traffic between two groups in both directions. */
export const between = (some: readonly string[], others: readonly string[]): Cut => [
  ...oneWay(some, others),
  ...oneWay(others, some),
];

/** The first half, rounded down, and the rest. */
export function bisect(nodes: readonly string[]): readonly [readonly string[], readonly string[]] {
  const half = Math.floor(nodes.length / 2);
  return [nodes.slice(0, half), nodes.slice(half)];
}

/** Cuts every node off from every other. */
export const apart = (nodes: readonly string[]): Cut =>
  nodes.flatMap((to) =>
    oneWay(
      nodes.filter((from) => from !== to),
      [to],
    ),
  );

/** Two halves that cannot reach each other, and one bridge node that is connected to both. */
export function bridge(nodes: readonly string[]): Cut {
  const [middle, ...rest] = nodes;
  if (middle === undefined) return [];
  return between(...bisect(rest));
}

/**
 * Every node receives from a majority (including itself), and no two from the same one. Node i
 * receives from the nodes up to `floor(n / 2) / 2` places on either side. With three nodes that
 * would be all of them, so there each node is cut off from one neighbour.
 */
export function majoritiesRing(nodes: readonly string[]): Cut {
  const count = nodes.length;
  const wanted = Math.floor(count / 2) + 1;
  return nodes.flatMap((to, at) => {
    const before = Math.floor((wanted - 1) / 2);
    const heard = Array.from(
      { length: wanted },
      (_, step) => nodes[(at - before + step + count) % count],
    );
    return nodes
      .filter((from) => from !== to && !heard.includes(from))
      .map((from) => ({ from, to }));
  });
}

/** `a > b; b > c`: nothing goes from a to b, and nothing from b to c. `a <> b` is both ways. */
export function parseCuts(text: string): Cut {
  return text
    .split(';')
    .map((part) => part.trim())
    .filter((part) => part !== '')
    .flatMap((part) => {
      const [, from, arrow, to] = part.match(/^(\S+)\s*(<?>)\s*(\S+)$/) ?? [];
      if (from === undefined || to === undefined) {
        throw new UsageError(`partition, cuts: expected 'a > b' or 'a <> b', found '${part}'`, {
          hint: "For example 'galera-1 > galera-2; galera-2 <> galera-3'.",
        });
      }
      return arrow === '<>' ? between([from], [to]) : [{ from, to }];
    });
}

/** The side of the partition that clients can reach. */
export type ClientSide = 'everywhere' | 'with-targets' | 'with-others';

/** The directions to cut between the clients and the machines of the other side. */
export function clientCut(
  side: ClientSide,
  targets: readonly string[],
  others: readonly string[],
): Cut {
  switch (side) {
    case 'everywhere':
      return [];
    case 'with-targets':
      return between([CLIENTS], others);
    case 'with-others':
      return between([CLIENTS], targets);
  }
}
