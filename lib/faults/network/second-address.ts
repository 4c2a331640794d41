import { allAfterSettled } from '../../core/async/all-after-settled.ts';
import type { Clock } from '../../core/async/clock.ts';
import type { Proof } from '../../history/format/fault-events.ts';
import { type Direction, directionKey } from '../../history/links.ts';
import { CLIENTS, type NetworkObserver, type OpenLinks } from '../../model/cluster/network.ts';
import type { ActiveFault, FaultContext } from '../../model/scenario/fault.ts';
import {
  type Connectivity,
  linksAmong,
  probeConnectivity,
  proofsOfCut,
  TRAVEL_MS,
  tokenOf,
  watchCut,
} from './connectivity.ts';

type Link = readonly [from: NetworkObserver, to: NetworkObserver];

/** Probes the links before they are cut, from the machines' own addresses and from second ones. Returns the proofs. */
export async function prepareProofsOfCut(
  cut: readonly Direction[],
  observers: readonly NetworkObserver[],
  { clock, links: known }: Pick<FaultContext, 'clock' | 'links'>,
): Promise<Pick<ActiveFault, 'prove' | 'proveHealed'>> {
  const keys = new Set(cut.map(directionKey));
  const links = linksAmong(observers).filter((link) => keys.has(keyOf(link)));
  const before = known ?? (await probeLinks(observers, clock, links));
  const watched = watchCut(cut, before.own, { observers, clock });
  return {
    prove: async () => {
      const { now, before: own } = await watched.probe(() => probeLinks(observers, clock, links));
      return [
        ...proofsOfCut(cut, own, now.own),
        ...proofsOfSecondAddresses(keys.intersection(before.second), now.second),
      ];
    },
    proveHealed: async () => [await watched.proveHealed()],
  };
}

/** Probes all links from the machines' own addresses, and these links from second ones. */
export async function probeLinks(
  observers: readonly NetworkObserver[],
  clock: Clock,
  links: readonly Link[] = linksAmong(observers),
): Promise<OpenLinks> {
  const [own, second] = await allAfterSettled([
    probeConnectivity(observers, clock),
    probeSecondAddresses(links, clock, { broadcastAmong: observers }),
  ]);
  return { own, second };
}

/** An observer that sends every other datagram from a second address. Undefined if `to` does not receive those. */
export async function withSecondAddress(
  [from, to]: Link,
  clock: Clock,
): Promise<NetworkObserver | undefined> {
  if ((await probeSecondAddresses([[from, to]], clock)).size === 0) return undefined;
  return { ...from, send: (peer, datagrams) => from.send(peer, { ...datagrams, source: 'both' }) };
}

const keyOf = ([from, to]: Link): string => directionKey({ from: from.name, to: to.name });

/**
 * The links that carry a datagram from a second address: as unicast, or else as a broadcast between
 * machines.
 */
async function probeSecondAddresses(
  links: readonly Link[],
  clock: Clock,
  { broadcastAmong = [] }: { readonly broadcastAmong?: readonly NetworkObserver[] } = {},
): Promise<Connectivity> {
  const able = links.filter(([from]) => from.hasSecondAddress);
  if (able.length === 0) return new Set();
  await allAfterSettled([...new Set(able.flat())].map((observer) => observer.ready?.()));
  const first = tokenOf(clock);
  const open = new Set<string>();
  const probes = [...Map.groupBy(able, ([from]) => from)].flatMap(([from, own]) => {
    const peers = own.map(([, to]) => to);
    const machines = peers.filter((to) => to.name !== CLIENTS && broadcastAmong.includes(to));
    return [
      { from, source: 'second', targets: peers, peers, listeners: peers },
      {
        from,
        source: 'second-to-all',
        targets: machines.slice(0, 1),
        peers: machines,
        listeners: broadcastAmong,
      },
    ] as const;
  });
  await allAfterSettled(
    probes.map(async ({ from, source, targets, peers, listeners }, index) => {
      // A second address does not identify its machine, so each sender gets its own token.
      const token = (first + (index + 1) * 2 ** 24) % 2 ** 32;
      await allAfterSettled(
        targets.map((to) => from.send(to, { token, count: 1, gapMs: 0, bytes: 24, source })),
      );
      await clock.sleep(TRAVEL_MS);
      // Ask all receivers of a broadcast, so that its datagrams do not pile up there.
      await allAfterSettled(
        listeners.map(async (to) => {
          if ((await to.heard(token)).length > 0 && peers.includes(to)) open.add(keyOf([from, to]));
        }),
      );
    }),
  );
  return open;
}

/**
 * Verifies that traffic from second addresses is cut too. There is no such proof if the receivers'
 * firewalls never let those datagrams in.
 */
function proofsOfSecondAddresses(before: Connectivity, now: Connectivity): readonly Proof[] {
  if (before.size + now.size === 0) return [];
  return [
    {
      statement: 'traffic from other IP and MAC addresses of the machines is cut too',
      observedFrom: 'the receiving ends',
      observed:
        now.size > 0
          ? `datagrams arrive: ${[...now].toSorted().join(', ')}`
          : `datagrams arrived in ${before.size} of the cut directions before, none now`,
      holds: now.size === 0,
    },
  ];
}
