import type { Observation, Redundancy } from '../../core/model/system.ts';
import type { VirtualAddress } from './names.ts';

/**
 * Redundancy is full if each virtual IP has one owner, every HAProxy has all its servers, and every
 * keepalived could take over. If an HAProxy does not show its statistics, the cluster can form, but
 * its redundancy is unknown.
 */
export function edgeRedundancy(
  observations: ReadonlyMap<string, Observation>,
  addresses: readonly VirtualAddress[],
): Redundancy {
  const seen = [...observations];
  const masters = addresses.map((which) =>
    seen.filter(([, { state }]) => words(state['holds']).includes(which)).map(([name]) => name),
  );
  const balancing = seen.filter(
    ([, { state }]) => state['servers'] === 'unknown' || isComplete(state['servers']),
  );
  const ready = seen.filter(([, { state }]) => canTakeOver(state['keepalived']));
  const count = seen.length;
  const isHidden = seen.some(([, { state }]) => state['hidesServers'] === true);
  return {
    full:
      masters.every(({ length }) => length === 1) &&
      balancing.length === count &&
      ready.length === count,
    detail: [
      ...masters.map((names, index) => `${nameOf(index, addresses)} at ${ownerNames(names)}`),
      `${ready.length} of ${count} keepalived ready`,
      `${balancing.length} of ${count} HAProxy ${isHidden ? 'respond, but do not show their servers' : 'with all servers'}`,
    ].join(', '),
    ...(isHidden && { known: false }),
  };
}

const ownerNames = (names: readonly string[]): string => names.join(' and ') || 'no machine';

/** A single address needs no name. */
const nameOf = (index: number, addresses: readonly VirtualAddress[]): string =>
  addresses.length === 1 ? 'virtual IP' : `${addresses[index]} virtual IP`;

const words = (text: unknown): readonly string[] => String(text ?? '').split(' ');

/** Whether a count from the watcher, such as `3 of 3`, is complete. */
const isComplete = (servers: unknown): boolean => {
  const [up, all] = String(servers).split(' of ');
  return up === all && Number(all) > 0;
};

const canTakeOver = (states: unknown): boolean =>
  words(states).every((state) => state === 'MASTER' || state === 'BACKUP');
