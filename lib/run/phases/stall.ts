import type { Clock } from '../../core/async/clock.ts';
import type { Observation, Redundancy } from '../../core/model/system.ts';

/** A busy host lets single polls time out. A node that is silent for longer may be working on its start. */
const SILENT_AT_MOST_MS = 3_000;

export interface Stall {
  note(redundancy: Redundancy, observations: ReadonlyMap<string, Observation>): void;
  forMs(): number;
}

/**
 * Tracks for how long a system has lacked its redundancy without any progress, although all its nodes answer. They then
 * get CPU time, so a slow host is not the reason. Progress is a new state, a higher position, or a state transfer.
 */
export function trackStall(clock: Pick<Clock, 'now'>): Stall {
  const states = new Set<string>();
  const positions = new Map<string, number>();
  const answeredAt = new Map<string, number>();
  let since = clock.now();
  return {
    note: ({ full, detail }, observations) => {
      const now = clock.now();
      if (full) {
        states.clear();
        positions.clear();
        since = now;
      }
      for (const [name, { reachable, isRefused, isDonor, catchingUp = 0 }] of observations) {
        if (reachable || isRefused) answeredAt.set(name, now);
        const isSilent = now - (answeredAt.get(name) ?? 0) > SILENT_AT_MOST_MS;
        const best = positions.get(name) ?? 0;
        if (isSilent || isDonor || catchingUp > best) since = now;
        positions.set(name, Math.max(best, catchingUp));
      }
      if (states.has(detail) || !observations.values().every(({ reachable }) => reachable)) return;
      states.add(detail);
      since = now;
    },
    forMs: () => clock.now() - since,
  };
}
