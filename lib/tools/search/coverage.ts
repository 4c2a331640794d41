import type { Events, History, NonOperationType } from '../../history/events.ts';
import type { EventOf } from '../../history/history.ts';
import type { Move, SurvivalPromise } from '../../model/product/survival-promise.ts';
import { describeMove, furtherMovesOf, isBlackout } from './moves.ts';

/** The state of the cluster when a fault was injected. */
export const states = ['all well', 'another harm', 'not yet back'] as const;

export type State = (typeof states)[number];

/** A fault that was injected and verified, with the cluster's state at that time. */
export interface Tried {
  /** As formatted by `describeMove`. */
  readonly move: string;
  readonly state: State;
  /**
   * The role of the targeted machine. Undefined if there were several, or the role is ambiguous.
   */
  readonly role: string | undefined;
}

/** The faults of a run that were injected and verified, in the order of its schedule. */
export function triedIn({ events }: History, moves: readonly Move[]): readonly Tried[] {
  return events.recorded('injection').flatMap(({ event: injection, position }): Tried[] => {
    const move = moves[injection.index];
    const injected = events.of('injected').find((one) => isSame(one, injection));
    if (move === undefined || injected === undefined) return [];
    if (!injected.proofs.every(({ holds }) => holds)) return [];
    const before = { events, position };
    return [
      {
        move: describeMove(move),
        state: stateAt(injection, before),
        role: roleOf(injection, before),
      },
    ];
  });
}

type Place = Pick<EventOf<'injection'>, 'index' | 'step'>;

const isSame = (one: Place, other: Place): boolean =>
  one.index === other.index && one.step === other.step;

/** The events recorded before a position. Recording order breaks ties between equal times. */
interface Before {
  readonly events: Events;
  readonly position: number;
}

const until = <Type extends NonOperationType>(
  type: Type,
  { events, position }: Before,
): readonly EventOf<Type>[] =>
  [...events.recorded(type)].flatMap((one) => (one.position < position ? [one.event] : []));

function stateAt(injection: EventOf<'injection'>, before: Before): State {
  // A heal is recorded only after it is verified, so compare by time, not by position.
  const healed = before.events.of('healed').filter(({ t }) => t <= injection.t);
  const inForce = until('injection', before).some(
    (earlier) => !isSame(earlier, injection) && !healed.some((one) => isSame(one, earlier)),
  );
  if (inForce) return 'another harm';
  const last = new Map(until('redundancy', before).map(({ system, full }) => [system, full]));
  return [...last.values()].every(Boolean) ? 'all well' : 'not yet back';
}

/** The targeted machine's role, if exactly one system reports one. */
function roleOf({ machines }: EventOf<'injection'>, before: Before): string | undefined {
  const [machine, ...others] = machines;
  if (machine === undefined || others.length > 0) return undefined;
  const own = until('observation', before).filter((seen) => seen.machine === machine);
  const [last, ...further] = new Map(own.map((seen) => [seen.system, seen])).values();
  // `none` is reported as down, and a cache server never has a role.
  const hasNoRole = last?.reachable === true && last.role === 'none';
  return further.length === 0 && !hasNoRole ? last?.role : undefined;
}

/** One move, and how often it was tried in which state. */
export interface CoverageRow {
  readonly kind: string;
  readonly move: string;
  /** The count for each state. Undefined if a search never produces that combination. */
  readonly tried: Readonly<Record<State, number | undefined>>;
  /** How often it hit a machine of each role. */
  readonly roles: Readonly<Record<string, number>>;
}

export interface Coverage {
  readonly rows: readonly CoverageRow[];
  /** How many combinations of move and state were tried, and how many are possible. */
  readonly triedCells: number;
  readonly cells: number;
}

/** What was tried and what was possible, by fault kind, target and state. */
export function coverageOf(
  { moves, atOnce }: Pick<SurvivalPromise, 'moves' | 'atOnce'>,
  tried: readonly Tried[],
): Coverage {
  const distinct = [...new Map(moves.map((move) => [describeMove(move), move]))];
  const rows = distinct.map(([name, move]): CoverageRow => {
    const own = tried.filter((one) => one.move === name);
    const times = states.map((state) => {
      const count = own.filter((one) => one.state === state).length;
      return [
        state,
        count === 0 && !isPossible(move, state, { moves, atOnce }) ? undefined : count,
      ] as const;
    });
    return {
      kind: move.kind,
      move: name,
      tried: Object.fromEntries(times) as Record<State, number | undefined>,
      roles: countsOf(own.flatMap(({ role }) => (role === undefined ? [] : [role]))),
    };
  });
  const counts = rows.flatMap((row) => states.map((state) => row.tried[state]));
  const possible = counts.filter((count) => count !== undefined);
  return {
    rows,
    triedCells: possible.filter((count) => count > 0).length,
    cells: possible.length,
  };
}

/** Only a further fault meets a cluster that is not healthy. */
function isPossible(
  move: Move,
  state: State,
  { moves, atOnce }: Pick<SurvivalPromise, 'moves' | 'atOnce'>,
): boolean {
  if (state === 'all well') return true;
  if (isBlackout(move)) return state === 'not yet back';
  const isFurther = furtherMovesOf({ moves }).some(
    (one) => describeMove(one) === describeMove(move),
  );
  return isFurther && (state === 'not yet back' || atOnce > 1 || moves.some(isBlackout));
}

const countsOf = (names: readonly string[]): Readonly<Record<string, number>> =>
  Object.fromEntries(
    [...Map.groupBy(names, (name) => name)].map(([name, all]) => [name, all.length]),
  );
