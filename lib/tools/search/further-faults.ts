// Which faults a search may inject at a moment of a recovery, and how a schedule gets back to that moment.

import { type Random, shuffled } from '../../core/async/random.ts';
import type { Move, SurvivalPromise } from '../../model/product/survival-promise.ts';
import { afterPrevious, afterRecovery, withPrevious } from '../../model/scenario/schedule.ts';
import { eventNode, named, role, type Target } from '../../model/scenario/target.ts';
import type { GeneratedFault, InjectedFault, Moment } from './moments.ts';
import { furtherMovesOf, isBlackout, mayOverlap, randomDuration, serviceIn } from './moves.ts';

export interface FurtherFault {
  readonly move: Move;
  /** The node of the event, one that it may depend on, or the machines of a blackout. */
  readonly on: 'event' | 'peer' | 'group';
  /** Set if any time before the node's next event is equally likely for it. By default, early times are likelier. */
  readonly isLate?: boolean | undefined;
}

/**
 * The faults that can be proven at a moment, and that the topology should survive, the most severe first. A topology
 * that survives a blackout survives the crash of any nodes. For another one, no more machines are targeted in an
 * episode than may be down at once.
 */
export function furtherFaultsAt(
  { t, machine, after }: Moment,
  promise: SurvivalPromise,
): readonly FurtherFault[] {
  const blackouts = promise.moves.filter(isBlackout);
  const isCounted = after.every(({ move }) => move.aim.at === 'machine');
  const down = new Set([machine, ...after.flatMap(({ machines }) => machines)]);
  if (!promise.machines.includes(machine)) return [];
  if (blackouts.length === 0 && (!isCounted || down.size > promise.atOnce)) return [];
  const active = after.filter(({ until }) => t < until);
  const moves = furtherMovesOf(promise).filter((move) =>
    active.every((one) =>
      mayOverlap(
        one.move,
        move,
        one.machines.includes(machine) ? 'same machine' : 'another machine',
      ),
    ),
  );
  const isReturning =
    after.length === 1 && after[0]?.machines.join() === machine && promise.machines.length > 1;
  return [
    ...moves.map((move) => ({ move, on: 'event' as const })),
    ...(active.length > 0 || blackouts.length === 0
      ? []
      : [
          ...moves.slice(0, isReturning ? 1 : 0).map((move) => ({ move, on: 'peer' as const })),
          ...blackouts.slice(0, 1).map((move) => ({ move, on: 'group' as const })),
        ]),
  ];
}

interface Search {
  readonly promise: SurvivalPromise;
  readonly random: Random;
}

/** A recovery may take twice as long the next time, and this much more. */
const SLACK_MS = 5_000;
const LATEST_MS = 5_000;

/** The episode that repeats the faults before a moment, and then injects a further one. */
export function withFurtherFault(
  moment: Moment,
  { move, on, isLate }: FurtherFault,
  { promise, random }: Search,
): readonly GeneratedFault[] {
  const { t, machine, event, after, key } = moment;
  const [first, ...further] = after;
  const last = after.at(-1);
  if (first === undefined || last === undefined) throw new RangeError(`no fault has led to ${key}`);
  const { fault, target } = first.injection;
  // Which machine has a role differs from run to run, and the recovery depends on the role.
  const byRole =
    promise.moves.some(isBlackout) && first.move.aim.at === 'machine' ? first.byRole : undefined;
  const opening = byRole === undefined ? target : { ...target, ...byRole };
  const watched = watchedFor(
    machine,
    { ...last, target: further.length > 0 ? last.injection.target : opening },
    promise,
  );
  const isDuring = t < last.until;
  // What matters is the moment of the fault, so it is short.
  const [leastMs, mostMs] = move.lastsMs;
  const afterMs = delayAt(moment, { isLate, random });
  const awaited = {
    ...event,
    ...(watched && { on: watched }),
    withinMs: Math.ceil((2 * (t - (isDuring ? last.from : last.until)) + SLACK_MS) / 1_000) * 1_000,
    ...(afterMs > 0 && { afterMs }),
  };
  const injection = (isDuring ? withPrevious : afterPrevious)(
    move.fault(randomDuration({ lastsMs: [leastMs, Math.min(mostMs, 3 * leastMs)] }, random)),
    targetFor({ move, on }, peerOf(machine, byRole, { promise, random })),
    { event: awaited },
  );
  return [
    { move: first.move, injection: afterRecovery(fault, opening) },
    ...further.map(({ move, injection, moment }) => ({
      move,
      injection,
      ...(moment && { moment }),
    })),
    { move, injection, moment: key },
  ];
}

/** A fault takes at least this long to take effect. */
const SOONEST_MS = 10;

/**
 * The time from an event to its fault. Nothing says when in a stage the danger is, so it is log-uniform: 10 to 100 ms
 * is as likely as 100 to 1,000 ms. After a rename, the danger is that the folder is not yet flushed.
 */
function delayAt(
  { event, lastsMs }: Moment,
  { isLate, random }: Pick<FurtherFault, 'isLate'> & Pick<Search, 'random'>,
): number {
  const mostMs = Math.min(Math.max(lastsMs, SOONEST_MS), LATEST_MS);
  if (isLate) return Math.round(random.next() * mostMs);
  return 'log' in event
    ? Math.round(SOONEST_MS * (mostMs / SOONEST_MS) ** random.next()) - SOONEST_MS
    : 0;
}

function targetFor({ move, on }: FurtherFault, peer: Target): Target {
  if (move.aim.at === 'group') return move.aim.target;
  return { ...(on === 'peer' ? peer : eventNode()), ...serviceIn(move) };
}

/** The machine from which a returning one probably gets its data: the primary, or else any other one. */
function peerOf(machine: string, byRole: Target | undefined, { promise, random }: Search): Target {
  if (byRole?.system !== undefined) return role('primary', { of: byRole.system });
  return named(
    ...shuffled(promise.machines, random)
      .filter((name) => name !== machine)
      .slice(0, 1),
  );
}

/** The machines on which the event counts. Undefined for all. */
function watchedFor(
  machine: string,
  { machines, target }: InjectedFault & { readonly target: Target },
  { machines: eligible, topology, moves }: SurvivalPromise,
): Target | undefined {
  if (!moves.some(isBlackout)) return named(machine);
  const isAlike = (name: string): boolean => machines.includes(name) === machines.includes(machine);
  const names = target.selection.select === 'named' ? eligible.filter(isAlike) : eligible;
  return names.length === topology.machines.length ? undefined : named(...names);
}
