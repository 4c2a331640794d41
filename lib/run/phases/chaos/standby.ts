import type { Clock } from '../../../core/async/clock.ts';
import { observersOf } from '../../../faults/network/connectivity.ts';
import { probeLinks } from '../../../faults/network/second-address.ts';
import type { OpenLinks } from '../../../model/cluster/network.ts';
import type { Cluster } from '../../../model/scenario/platform.ts';

/** The injections, heals and steps of one cluster. */
interface Changes {
  begun: number;
  active: number;
}

const all = new WeakMap<Cluster, Changes>();

const changesOf = (cluster: Cluster): Changes => all.getOrInsert(cluster, { begun: 0, active: 0 });

/** Does something that may open or cut a link. No earlier probe shows the links afterwards. */
export async function changing<T>(cluster: Cluster, work: () => Promise<T>): Promise<T> {
  const changes = changesOf(cluster);
  changes.begun += 1;
  changes.active += 1;
  try {
    return await work();
  } finally {
    changes.active -= 1;
  }
}

/** Keeps a recent probe of the links until it is disposed of. */
export interface Standby extends Disposable {
  /** Ends the probing. Undefined if the cluster has been changed since the latest probe began. */
  links(): Promise<OpenLinks | undefined>;
}

const CHECK_EVERY_MS = 25;
const PROBE_EVERY_MS = 2_000;

/**
 * Probes the links while a fault waits for its event. Its proof needs them as they were before, and a probe takes
 * twice as long as the fault may.
 */
export function standBy(cluster: Cluster, clock: Clock): Standby {
  const changes = changesOf(cluster);
  const stopping = new AbortController();
  let latest: { begun: number; at: number; links: Promise<OpenLinks | undefined> } | undefined;
  const isCurrent = (): boolean => latest?.begun === changes.begun;
  const probe = async (): Promise<void> => {
    const observers = observersOf(cluster.machines, cluster.clients);
    // The fault then probes by itself, and reports the error.
    const links = probeLinks(observers, clock).catch(() => undefined);
    const next = { begun: changes.begun, at: clock.now(), links };
    // A current probe stays in use until the next one has ended.
    if (!isCurrent()) latest = next;
    await links;
    latest = next;
  };
  void (async () => {
    while (!stopping.signal.aborted) {
      const isFresh = isCurrent() && clock.now() - (latest?.at ?? 0) < PROBE_EVERY_MS;
      if (changes.active === 0 && !isFresh) await probe();
      await clock.sleep(CHECK_EVERY_MS, stopping.signal).catch(() => 'the event has come');
    }
  })();
  return {
    links: async () => {
      stopping.abort();
      const links = isCurrent() ? await latest?.links : undefined;
      return isCurrent() ? links : undefined;
    },
    [Symbol.dispose]: () => stopping.abort(),
  };
}
