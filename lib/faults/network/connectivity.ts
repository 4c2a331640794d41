import { allAfterSettled } from '../../core/async/all-after-settled.ts';
import type { Clock } from '../../core/async/clock.ts';
import type { PollResult } from '../../core/async/eventually.ts';
import type { Proof } from '../../history/format/fault-events.ts';
import { type Direction, directionKey } from '../../history/links.ts';
import type { Machine } from '../../model/cluster/machine.ts';
import type { NetworkObserver } from '../../model/cluster/network.ts';
import { awaitProof } from '../proofs.ts';

/** Which directions carried datagrams. */
export type Connectivity = ReadonlySet<string>;

const COUNT = 3;
const GAP_MS = 10;
const BYTES = 24;
/** Far above the round-trip time within one host. A longer delay counts as silence. */
export const TRAVEL_MS = 60;

/** All directions between those of these observers that share a network. */
const directionsAmong = (observers: readonly NetworkObserver[]): readonly Direction[] =>
  linksAmong(observers).map(([from, to]) => ({ from: from.name, to: to.name }));

/** The directions from or to these machines. */
export function directionsOf(
  machines: readonly Machine[],
  observers: readonly NetworkObserver[],
): readonly Direction[] {
  const names = new Set(machines.map(({ name }) => name));
  return directionsAmong(observers).filter(({ from, to }) => names.has(from) || names.has(to));
}

export const linksAmong = (
  observers: readonly NetworkObserver[],
): readonly (readonly [NetworkObserver, NetworkObserver])[] =>
  observers.flatMap((from) =>
    observers
      .filter((to) => to !== from && (from.meets?.(to) ?? true))
      .map((to) => [from, to] as const),
  );

/** The network observers of the machines and the clients. */
export const observersOf = (
  machines: readonly Machine[],
  clients: NetworkObserver,
): readonly NetworkObserver[] => [...machines.map(({ observer }) => observer), clients];

/**
 * Sends datagrams between all observers and returns the directions in which they arrived. Network
 * faults do this first, so they are injected about 0.1 s late. The history records the real time.
 */
export async function probeConnectivity(
  observers: readonly NetworkObserver[],
  clock: Clock,
): Promise<Connectivity> {
  await allAfterSettled(observers.map((observer) => observer.ready?.()));
  const token = tokenOf(clock);
  const datagrams = { token, count: COUNT, gapMs: GAP_MS, bytes: BYTES };
  await allAfterSettled(linksAmong(observers).map(([from, to]) => from.send(to, datagrams)));
  await clock.sleep(TRAVEL_MS);
  const heard = await allAfterSettled(
    observers.map(async (to) => {
      const receipts = await to.heard(token);
      return observers
        .filter((from) => receipts.some((receipt) => receipt.from === from.address))
        .map((from) => directionKey({ from: from.name, to: to.name }));
    }),
  );
  return new Set(heard.flat());
}

const lastTokens = new WeakMap<Clock, number>();

/** A number that no other measurement of the run has. */
export function tokenOf(clock: Clock): number {
  const token = Math.max(Math.floor(clock.now() * 1_000), (lastTokens.get(clock) ?? 0) + 1);
  lastTokens.set(clock, token);
  return token % 2 ** 32;
}

/**
 * Verifies that exactly these directions are cut: each carried datagrams before and carries none
 * now, and all others that carried datagrams still do.
 */
export function proofsOfCut(
  cut: readonly Direction[],
  before: Connectivity,
  now: Connectivity,
): readonly Proof[] {
  const keys = new Map(cut.map((one) => [directionKey(one), one]));
  const lost = [...before].filter((direction) => !keys.has(direction) && !now.has(direction));
  const untouched = [...before].filter((direction) => !keys.has(direction)).length;
  return [
    ...[...keys].map(([direction, { from, to }]) => ({
      statement: `${direction} is cut`,
      cut: { from, to },
      observedFrom: 'the receiving end',
      observed: now.has(direction)
        ? 'datagrams arrive'
        : before.has(direction)
          ? 'datagrams arrived before, none now'
          : 'none arrived before either',
      holds: before.has(direction) && !now.has(direction),
    })),
    {
      statement: 'every other direction is as it was',
      observedFrom: 'the receiving ends',
      observed:
        lost.length === 0
          ? `${untouched} directions carry datagrams`
          : `silent: ${lost.join(', ')}`,
      holds: lost.length === 0,
    },
  ];
}

const HEARD_WITHIN_MS = 10_000;

/** A fault that silences directions, until its healing is proven. */
interface Cut {
  readonly silenced: ReadonlySet<string>;
  /** The directions that must work when it is healed. */
  readonly owed: Set<string>;
  isHealing: boolean;
}

/** By the clients' observer, of which each cluster has one. */
const cutsOfClusters = new WeakMap<object, Set<Cut>>();

export interface WatchedCut {
  /** Runs a probe. `before` lacks the further directions that other faults may have silenced meanwhile. */
  probe<T>(run: () => Promise<T>): Promise<{ readonly before: Connectivity; readonly now: T }>;
  /** Verifies that every direction that worked before the fault works again. */
  proveHealed(): Promise<Proof>;
}

/**
 * Call this before a fault silences these directions. Faults may overlap, so no proof may ask for a direction that
 * another fault has silenced. That fault proves it when it is healed.
 */
export function watchCut(
  directions: readonly Direction[],
  before: Connectivity,
  { observers, clock }: { readonly observers: readonly NetworkObserver[]; readonly clock: Clock },
): WatchedCut {
  const silenced = new Set(directions.map(directionKey));
  const own: Cut = { silenced, owed: new Set(before), isHealing: false };
  const all = cutsOfClusters.getOrInsert(observers.at(-1) ?? observers, new Set()).add(own);
  const poll = async (): Promise<PollResult<Pick<Proof, 'observed' | 'holds'>>> => {
    const now = await probeConnectivity(observers, clock);
    for (const other of all.values().filter(({ isHealing }) => !isHealing)) {
      for (const direction of own.owed.intersection(other.silenced)) {
        own.owed.delete(direction);
        other.owed.add(direction);
      }
    }
    const silent = [...own.owed.difference(now)];
    if (silent.length > 0) return { state: `silent: ${silent.join(', ')}` };
    return { done: { observed: `${own.owed.size} directions`, holds: before.size > 0 } };
  };
  return {
    probe: async (run) => {
      const earlier = [...all];
      const now = await run();
      const ofOthers = new Set([...earlier, ...all].flatMap((one) => [...one.silenced]));
      return { now, before: new Set(before).difference(ofOthers.difference(silenced)) };
    },
    proveHealed: () => {
      own.isHealing = true;
      return awaitProof({
        statement: 'every direction carries datagrams as before',
        observedFrom: 'the receiving ends',
        clock,
        withinMs: HEARD_WITHIN_MS,
        poll,
      }).finally(() => all.delete(own));
    },
  };
}
