import { sum } from '../../../core/lists.ts';
import type { History } from '../../../history/events.ts';
import { pollsBySystem } from '../../../history/polls.ts';
import type { Finding, Measure } from '../../verdict/measure.ts';
import { probesOnSystem } from '../history/probes.ts';

/** The key in the state of a primary with semi-synchronous replication, and its value after a timeout. */
export const SEMI_SYNC = 'semiSync';
export const FALLEN_BACK = 'fallen back';

/** Consecutive polls in which one primary had fallen back. */
interface Period {
  readonly machine: string;
  readonly from: number;
  readonly until: number;
  readonly evidence: readonly [first: number, last: number];
}

/**
 * The time for which a primary with semi-synchronous replication acknowledged writes without a replica.
 * A failover in that time would have lost them. Unobserved time is not counted.
 */
export const asyncFallback: Measure = {
  name: 'async-fallback',
  unit: 'ms',
  kind: 'safety',
  stalls: 'pause',
  meaning: 'time in which a semi-synchronous primary did not wait for a replica',
  of: (history) => {
    return [...pollsBySystem(history.events)]
      .filter(([, { all }]) => all.some(({ state }) => SEMI_SYNC in state))
      .map(([system]) => findingOf(history, system));
  },
};

function periodsOf({ events }: History, system: string): readonly Period[] {
  const periods: Period[] = [];
  const open = new Map<string, number>();
  for (const { machine, t, state, reachable, position } of pollsBySystem(events).get(system)?.all ??
    []) {
    // A poll without a response does not show that a period has ended.
    if (!reachable) continue;
    if (state[SEMI_SYNC] !== FALLEN_BACK) {
      open.delete(machine);
      continue;
    }
    const index = open.get(machine) ?? periods.length;
    const { from = t, evidence: [first] = [position] } = periods[index] ?? {};
    periods[index] = { machine, from, until: t, evidence: [first, position] };
    open.set(machine, index);
  }
  return periods;
}

function findingOf(history: History, system: string): Finding {
  const { observeEveryMs: resolution } = history.header;
  const periods = periodsOf(history, system);
  const writes = probesOnSystem(history, system).filter(
    ({ f, outcome }) => f !== 'read' && outcome === 'ok',
  );
  const describe = ({ machine, from, until }: Period): string => {
    const { length } = writes.filter(
      (write) => write.machine === machine && write.invokedAt >= from && write.settledAt <= until,
    );
    return `${machine} from ${seconds(from)} to ${seconds(until)} into the run, with ${length} writes`;
  };
  const lengths = periods.map(({ from, until }) => Math.max(resolution, until - from));
  return {
    status: 'known',
    subject: { system },
    resolution,
    value: Math.round(sum(lengths)),
    evidence: periods.flatMap(({ evidence }) => evidence),
    note:
      periods.length === 0
        ? ''
        : `a failover could have lost data: ${periods.map(describe).join('; ')}`,
  };
}

const seconds = (ms: number): string => `${(ms / 1_000).toFixed(2)} s`;
