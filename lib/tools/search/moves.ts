// A move is a kind of fault with its target, from which a search generates the faults of a schedule.

import type { Random } from '../../core/async/random.ts';
import { formatMs } from '../../core/text/duration.ts';
import {
  between,
  cuttingPower,
  group,
  isolating,
  killing,
  oneMachine,
  pausing,
} from '../../faults/moves.ts';
import type { Aim, Move, SurvivalPromise } from '../../model/product/survival-promise.ts';
import { describeNodeEvent } from '../../model/scenario/node-event.ts';
import { describeRepeat, type Injection } from '../../model/scenario/schedule.ts';
import {
  all,
  describeTarget,
  majority,
  named,
  service,
  type Target,
} from '../../model/scenario/target.ts';

/** `kill on one machine`, `kill at haproxy of one machine`, `power-cycle at all machines`. */
export const describeMove = ({ kind, aim }: Pick<Move, 'kind' | 'aim'>): string =>
  `${kind} on ${describeAim(aim)}`;

function describeAim(aim: Move['aim']): string {
  if (aim.at !== 'machine') return describeTarget(aim.target);
  return aim.service === undefined ? 'one machine' : `${aim.service} of one machine`;
}

/** `after recovery: kill for 2.00 s at galera-1`. */
export function describeFault({ when, event, fault, target, repeat }: Injection): string {
  const lasts = fault.lastsMs === 0 ? '' : ` for ${formatMs(fault.lastsMs)}`;
  const late = event?.afterMs === undefined ? 'at' : `${formatMs(event.afterMs)} after`;
  const awaited = event === undefined ? '' : `, ${late} ${describeNodeEvent(event)}`;
  return `${describeStart(when)}${awaited}: ${fault.kind}${lasts} at ${describeTarget(target)}${describeRepeat(repeat)}`;
}

function describeStart(when: Injection['when']): string {
  if ('atMs' in when) return `at ${formatMs(when.atMs)}`;
  if ('withPrevious' in when) return 'with previous';
  return `after ${'afterPreviousMs' in when ? 'previous' : 'recovery'}`;
}

export function targetOf(aim: Aim, machine: string): Target {
  if (aim.at !== 'machine') return aim.target;
  return aim.service === undefined ? named(machine) : service(aim.service, named(machine));
}

/** The service to which a move is limited, if any. */
export function serviceIn({ aim }: Pick<Move, 'aim'>): Pick<Target, 'service'> {
  const only = aim.at === 'machine' ? aim.service : aim.target.service;
  return only === undefined ? {} : { service: only };
}

/** A log-uniform random duration, rounded to 0.1 s: 1 s and 2 s differ more than 11 s and 12 s do. */
export function randomDuration(
  { lastsMs: [least, most] }: Pick<Move, 'lastsMs'>,
  random: Random,
): number {
  if (most === 0) return 0;
  const from = Math.max(least, 100);
  return Math.round((from * (most / from) ** random.next()) / 100) * 100;
}

/** Whether a move cuts the power of all nodes at once. */
export const isBlackout = ({ kind, aim }: Pick<Move, 'kind' | 'aim'>): boolean =>
  kind === 'power-cycle' && aim.at === 'group' && aim.target.selection.select !== 'majority';

/** The kinds of faults that take effect at once, the most severe first. */
const SUDDEN: readonly string[] = ['power-cycle', 'kill', 'pause'];

/** The moves that a search may aim at the node of an event: one for each sudden kind of fault and each service. */
export function furtherMovesOf({ moves }: Pick<SurvivalPromise, 'moves'>): readonly Move[] {
  const sudden = SUDDEN.flatMap((kind) =>
    moves.filter((move) => move.kind === kind && move.aim.at !== 'group'),
  );
  const same = Map.groupBy(sudden, (move) => [move.kind, serviceIn(move).service].join());
  return [...same.values()].flatMap(
    (own) => own.find(({ aim }) => aim.at === 'machine') ?? own[0] ?? [],
  );
}

/** Faults that end or freeze processes while the machine keeps running. */
const PROCESS_FAULTS: readonly string[] = ['kill', 'stop', 'pause'];

/** Faults that leave the processes running and reachable for clients. */
const LINK_FAULTS: readonly string[] = ['partition', 'degrade'];

/**
 * Whether a second fault can be verified while the first is active. A process that has ended cannot
 * be killed again, and a refused connection cannot be observed on a machine that is already
 * unreachable.
 */
export function mayOverlap(
  first: Pick<Move, 'kind' | 'aim'>,
  second: Pick<Move, 'kind' | 'aim'>,
  where: 'same machine' | 'another machine',
): boolean {
  if (where === 'another machine') return true;
  if (!PROCESS_FAULTS.includes(second.kind)) return false;
  if (LINK_FAULTS.includes(first.kind)) return true;
  const [one, other] = [serviceIn(first).service, serviceIn(second).service];
  return (
    PROCESS_FAULTS.includes(first.kind) && one !== undefined && other !== undefined && one !== other
  );
}

const unpromisedMoves = [
  killing(oneMachine, between(1, 12)),
  pausing(oneMachine, between(1, 15)),
  cuttingPower(oneMachine, between(1, 12)),
  isolating(oneMachine, between(1, 20)),
  killing(group(majority()), between(1, 12)),
  pausing(group(majority()), between(1, 15)),
  cuttingPower(group(all()), between(1, 8)),
];

/**
 * Extends a guarantee with faults that it does not cover, and allows targeting all machines at
 * once.
 */
export const withUnpromisedMoves = (promise: SurvivalPromise): SurvivalPromise => ({
  ...promise,
  atOnce: promise.machines.length,
  moves: [...promise.moves, ...unpromisedMoves],
  without: [],
});
