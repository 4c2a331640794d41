import type { History } from '../../history/events.ts';
import { pollsBySystem, upTo } from '../../history/polls.ts';
import { role, type Target } from '../../model/scenario/target.ts';

/** What became of an entry of a schedule that was injected. */
export interface Injected {
  /** Its position in the schedule. */
  readonly index: number;
  readonly machines: readonly string[];
  readonly from: number;
  /** When its healing began. */
  readonly until: number;
  readonly isProven: boolean;
  /** Selects a machine with the role that its target had, if the nodes of that system have different roles. */
  readonly byRole: Target | undefined;
}

/** The entries that a run has injected, in the order of its schedule. */
export function injectedIn(history: History): readonly Injected[] {
  const { header, events } = history;
  return header.schedule.flatMap((_, index) => {
    const isOwn = (event: { readonly index: number }): boolean => event.index === index;
    const { machines = [] } = events.of('injection').find(isOwn) ?? {};
    const injected = events.of('injected').find(isOwn);
    const healed = events.of('healed').findLast(isOwn);
    if (injected === undefined) return [];
    const from = injected.orderedAt ?? injected.t;
    const until = healed?.orderedAt ?? healed?.t ?? events.endMs;
    const isProven = injected.proofs.every(({ holds }) => holds);
    return { index, machines, from, until, isProven, byRole: roleOf(machines, from, history) };
  });
}

function roleOf(
  [machine = '', other]: readonly string[],
  t: number,
  { events }: History,
): Target | undefined {
  if (other !== undefined) return undefined;
  for (const [system, { byMachine }] of pollsBySystem(events)) {
    const roles = new Map(
      [...byMachine].map(([name, polls]) => [name, upTo(polls, t - 1).at(-1)?.role]),
    );
    const own = roles.get(machine);
    const hasBoth = ['primary', 'replica'].every((one) => [...roles.values()].includes(one));
    if (hasBoth && (own === 'primary' || own === 'replica')) return role(own, { of: system });
  }
  return undefined;
}
