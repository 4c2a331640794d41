import { z } from 'zod';
import { allAfterSettled } from '../../core/async/all-after-settled.ts';
import { UsageError } from '../../core/errors/errors.ts';
import { duration } from '../../core/schema/duration.ts';
import { recipe } from '../../core/schema/recipe.ts';
import type { Direction } from '../../history/links.ts';
import type { Machine } from '../../model/cluster/machine.ts';
import { CLIENTS, type NetworkObserver } from '../../model/cluster/network.ts';
import { partOf } from '../../model/cluster/parts.ts';
import { type FaultContext, type FaultSpec, fault } from '../../model/scenario/fault.ts';
import { resolveReference } from '../../model/scenario/target.ts';
import { simultaneously } from '../simultaneously.ts';
import { observersOf } from './connectivity.ts';
import { prepareProofsOfCut } from './second-address.ts';

export const partitionSettings = z.strictObject({
  shape: z
    .enum(['isolate', 'halves', 'bridge', 'ring', 'apart', 'custom'])
    .describe(
      'isolate cuts the targets off from the rest. halves splits the targets into two groups. bridge leaves one machine connected to both halves. ring lets each machine reach a different majority. apart cuts every machine off from every other. custom uses cuts. For halves, bridge, ring and apart, target all machines. Default: isolate.',
    ),
  direction: z
    .enum(['both', 'in', 'out'])
    .describe(
      'in: the targets (or the first half) receive nothing from the rest. out: the rest receives nothing from them. Default: both.',
    ),
  clients: z
    .enum(['everywhere', 'with-targets', 'with-others'])
    .describe('Which side the clients can reach. Default: everywhere.'),
  cuts: z
    .string()
    .describe(
      'The links to cut, for the shape custom. `a > b; b <> c` drops packets from a to b, and between b and c in both directions. The clients are named `clients`. `a.broker` is the machine that a reports as its broker. Default: no cuts.',
    ),
  arp: z
    .literal('passes')
    .exactOptional()
    .describe(
      'Drops only IP packets and lets ARP pass, like a router or a firewall. Otherwise ARP fails within a minute, and new connections then fail at once. Default: ARP is dropped too.',
    ),
});

type Settings = z.infer<typeof partitionSettings>;

/**
 * Partitions the network for `lasts` ms. By default the targets are isolated from the rest in both
 * directions, and clients still reach all machines.
 */
export const partition = recipe({
  word: 'partition',
  options: partitionSettings.partial().extend({ lasts: duration.describe('How long it lasts.') }),
  make: ({
    lasts,
    shape = 'isolate',
    direction = 'both',
    clients = 'everywhere',
    cuts = '',
    arp,
  }): FaultSpec => ({
    kind: 'partition',
    settings: { shape, direction, clients, cuts, ...(arp === undefined ? {} : { arp }) },
    lastsMs: lasts,
  }),
});

/** Packets of the cut directions are dropped at both ends, silently. */
export const partitionFault = fault({
  kind: 'partition',
  builder: partition,
  affects: 'machines',
  needs: ['network-rules'],
  settings: partitionSettings,
  inject: async ({ id, clock, machines, others, clients, reportedState, links }, settings) => {
    const allMachines = [...machines, ...others];
    const observers = observersOf(allMachines, clients);
    const cut = cutNow(settings, { machines, others, reportedState }, observers);
    const proofs = await prepareProofsOfCut(cut, observers, { clock, links });
    const affected = allMachines.filter(({ name }) =>
      cut.some(({ from, to }) => [from, to].includes(name)),
    );
    const imposeOn = (some: readonly Machine[]) =>
      simultaneously(some, clock, (machine, when) => {
        const { name } = machine;
        const from = cut.filter(({ to }) => to === name).map((direction) => direction.from);
        const to = cut
          .filter((direction) => direction.from === name)
          .map((direction) => direction.to);
        const { arp } = settings;
        const rule = { kind: 'drop', from, to, ...(arp === undefined ? {} : { arp }) } as const;
        return partOf(machine, 'network').impose(id, rule, when);
      });
    const first = firstToCut(affected, cut);
    const instant = await imposeOn(first);
    const rest = affected.filter((one) => !first.includes(one));
    if (rest.length > 0) await imposeOn(rest);
    return { ...instant, ...proofs };
  },
  heal: async ({ id, machines, others }) => {
    await allAfterSettled([...machines, ...others].map(async ({ network }) => network?.lift(id)));
  },
});

/**
 * The machines whose rules come first: those that lose the clients, if their rules alone make the whole cut. Rules take
 * effect some milliseconds apart. If a peer's came first, a primary would acknowledge writes that no replica can get.
 */
export function firstToCut<T extends Pick<Machine, 'name'>>(
  affected: readonly T[],
  cut: Cut,
): readonly T[] {
  const hasEnd = ({ from, to }: Direction, name: string) => from === name || to === name;
  const first = affected.filter(({ name }) =>
    cut.some((one) => hasEnd(one, name) && hasEnd(one, CLIENTS)),
  );
  return cut.every((one) => first.some(({ name }) => hasEnd(one, name))) ? first : affected;
}

/** The directions to cut, without those between machines that share no network. */
function cutNow(
  settings: Settings,
  { machines, others, reportedState }: Pick<FaultContext, 'machines' | 'others' | 'reportedState'>,
  observers: readonly NetworkObserver[],
): Cut {
  const names = (some: readonly Machine[]) => some.map(({ name }) => name);
  const placeOf = (name: string) => observers.find((observer) => observer.name === name);
  const resolved = (name: string) =>
    placeOf(name) === undefined ? (resolveReference(name, reportedState) ?? name) : name;
  const rest = others.filter(({ outOfBand }) => !outOfBand);
  // Machines that join later are cut off too. But cutting off only those would be no partition, so
  // this call throws in that case.
  cutOf(settings, names(machines), names(rest.filter(({ isAbsent }) => !isAbsent)));
  const wanted = cutOf(settings, names(machines), names(rest)).map(({ from, to }) => ({
    from: resolved(from),
    to: resolved(to),
  }));
  const cut = wanted.filter(({ from, to }) => {
    const [one, other] = [placeOf(from), placeOf(to)];
    return one === undefined || other === undefined || (one.meets?.(other) ?? true);
  });
  return nonEmpty(cut, 'the machines to separate share no network');
}

/** The directions that are cut, by names. A partition that cuts nothing is a mistake in the schedule. */
export function cutOf(
  { shape, direction, clients, cuts }: Settings,
  targets: readonly string[],
  rest: readonly string[],
): Cut {
  const halves = (one: readonly string[], other: readonly string[]): Cut => [
    ...directed(direction, one, other),
    ...clientCut(clients, one, other),
  ];
  switch (shape) {
    case 'isolate':
      return nonEmpty(
        halves(targets, rest),
        `${targets.join(', ')} has no peers to be isolated from`,
      );
    case 'halves':
      return nonEmpty(
        halves(...bisect(targets)),
        `${targets.join(', ')} can't be split into halves`,
      );
    case 'bridge':
      return nonEmpty(bridge(targets), `a bridge needs three machines, found ${targets.length}`);
    case 'ring':
      return nonEmpty(
        majoritiesRing(targets),
        `a ring needs three machines, found ${targets.length}`,
      );
    case 'apart':
      return nonEmpty(apart(targets), `${targets.join(', ')} has no peers to be separated from`);
    case 'custom':
      return nonEmpty(parseCuts(cuts), 'custom: no cuts are given');
  }
}

function nonEmpty(cut: Cut, why: string): Cut {
  if (cut.length > 0) return cut;
  throw new UsageError(`partition: ${why}`, {
    hint: 'Use `isolate` with some machines as the target, and every other shape with all().',
  });
}

function directed(
  direction: Settings['direction'],
  targets: readonly string[],
  others: readonly string[],
): Cut {
  switch (direction) {
    case 'both':
      return between(targets, others);
    case 'in':
      return oneWay(others, targets);
    case 'out':
      return oneWay(targets, others);
  }
}

/**
 * The directions that a partition cuts. The shapes are pure functions, modelled on Jepsen's
 * partitions (jepsen.nemesis).
 */
type Cut = readonly Direction[];

/** Cuts traffic from one group to the other. */
const oneWay = (from: readonly string[], to: readonly string[]): Cut =>
  from.flatMap((one) => to.map((other) => ({ from: one, to: other })));

/** Cuts traffic between two groups in both directions. */
const between = (some: readonly string[], others: readonly string[]): Cut => [
  ...oneWay(some, others),
  ...oneWay(others, some),
];

/** The first half, rounded down, and the rest. */
function bisect(nodes: readonly string[]): readonly [readonly string[], readonly string[]] {
  const half = Math.floor(nodes.length / 2);
  return [nodes.slice(0, half), nodes.slice(half)];
}

/** Cuts every node off from every other. */
const apart = (nodes: readonly string[]): Cut =>
  nodes.flatMap((to) =>
    oneWay(
      nodes.filter((from) => from !== to),
      [to],
    ),
  );

/** Two halves that cannot reach each other, and one bridge node that is connected to both. */
function bridge(nodes: readonly string[]): Cut {
  const [middle, ...rest] = nodes;
  if (middle === undefined) return [];
  return between(...bisect(rest));
}

/**
 * Every node receives from a majority (including itself), and no two from the same one. Node i
 * receives from the nodes up to `floor(n / 2) / 2` places on either side. With three nodes that
 * would be all of them, so there each node is cut off from one neighbour.
 */
function majoritiesRing(nodes: readonly string[]): Cut {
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
function parseCuts(text: string): Cut {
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
type ClientSide = 'everywhere' | 'with-targets' | 'with-others';

/** The directions to cut between the clients and the machines of the other side. */
function clientCut(side: ClientSide, targets: readonly string[], others: readonly string[]): Cut {
  switch (side) {
    case 'everywhere':
      return [];
    case 'with-targets':
      return between([CLIENTS], others);
    case 'with-others':
      return between([CLIENTS], targets);
  }
}
