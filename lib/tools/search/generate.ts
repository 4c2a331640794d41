import { type Random, seededRandom, shuffled } from '../../core/async/random.ts';
import { none } from '../../faults/none.ts';
import type { History } from '../../history/events.ts';
import type { Move, SurvivalPromise } from '../../model/product/survival-promise.ts';
import { defaultTiming } from '../../model/scenario/scenario.ts';
import { afterRecovery, at } from '../../model/scenario/schedule.ts';
import { eventNode } from '../../model/scenario/target.ts';
import { refusalOf } from '../../run/preflight/check-scenario.ts';
import { type FurtherFault, furtherFaultsAt, withFurtherFault } from './further-faults.ts';
import { type GeneratedFault, keyOf, type Moment, reactionsIn } from './moments.ts';
import { randomDuration, targetOf } from './moves.ts';

/** One schedule of a search. */
export interface GeneratedSchedule {
  /** The position in the search, from 0. */
  readonly index: number;
  /** The seed of this schedule and of its run's random choices. */
  readonly seed: number;
  readonly faults: readonly GeneratedFault[];
}

/** A first fault, or a moment for a further one, with what the search has spent on it. */
interface Choice {
  /** The search takes the choice with the least effort next. */
  effort: number;
  /** Set once it is known to fail, which would only hide other failures. */
  isRetired?: true;
}

interface KnownMoment extends Choice {
  /** Its occurrences in earlier runs, the latest last. One is dropped if its faults did not show it again. */
  readonly seen: Moment[];
  /** How often a fault was scheduled at it. */
  tries: number;
  wasHit?: true;
}

/** Forming a cluster and reading it take longer than one recovery, so a run tests several. */
const EPISODES = 3;
/** A first fault, a second one in its recovery, and a third one if the second has led to new events. */
const LONGEST_EPISODE = 3;
/** The share of episodes that try a first fault alone, to find more moments: until each was tried, and later. */
const OPENINGS = { atFirst: 1 / 3, later: 1 / 6 };
/** An episode that shows a new event costs less, so that its choice comes up again sooner. */
const NEWS_BONUS = 0.5;
/** Log lines are many. Those at which a role, a state or a file changes are tried first. */
const CHANGE_BONUS = 0.25;
/** An event that has had a fault waits until the others have had one, even if it comes in another kind of recovery. */
const REPEAT_PENALTY = 0.5;
/** An event that also happens in a healthy cluster is probably no stage of a recovery. */
const ROUTINE_PENALTY = 2;
/** An early fault tests only the beginning of a stage that lasts longer than this. */
const LONG_STAGE_MS = 200;
const KEPT_OCCURRENCES = 4;
const SEEDS = 2 ** 31 - 1;

/**
 * Generates the schedules of a search, and learns from their runs. A schedule is a few episodes, each after recovery.
 * An episode is a first fault, alone or with further faults at a moment that an earlier run has shown.
 */
export class ScheduleGenerator {
  readonly #promise: SurvivalPromise;
  readonly #seed: number;
  readonly #isOwn: (position: number) => boolean;
  readonly #openings: ReadonlyMap<Move, Choice>;
  readonly #moments = new Map<string, KnownMoment>();
  readonly #events = new Set<string>();
  readonly #routine = new Set<string>();

  /** @param isOwn for a work shard: whether it is this shard's turn. Each moment is one shard's to try first. */
  constructor(
    promise: SurvivalPromise,
    seed: number,
    isOwn: (position: number) => boolean = () => true,
  ) {
    this.#promise = promise;
    this.#seed = seed;
    this.#isOwn = isOwn;
    this.#openings = new Map(promise.moves.map((move) => [move, { effort: 0 }]));
  }

  /** The keys of the moments that runs have shown, and of those at which a fault was injected. */
  get moments(): { readonly seen: readonly string[]; readonly hit: readonly string[] } {
    const seen = [...this.#moments.keys()];
    return { seen, hit: seen.filter((key) => this.#moments.get(key)?.wasHit) };
  }

  /** The schedule with this position in the search. Undefined if every first fault is known to fail. */
  next(index: number): GeneratedSchedule | undefined {
    const random = seededRandom(this.#seed, `search ${index}`);
    const seed = 1 + Math.floor(random.next() * (SEEDS - 1));
    const [first, ...rest] = Array.from({ length: EPISODES }, () => this.#episode(random)).flat();
    if (first === undefined) return undefined;
    const { fault, target } = first.injection;
    const faults = [{ ...first, injection: at(1_000, fault, target) }, ...rest];
    return { index, seed, faults: withLongLastFault(faults, this.#promise) };
  }

  /** Takes the new moments from the run of a schedule. */
  learn({ faults }: GeneratedSchedule, history: History): void {
    const { reactions, routine } = reactionsIn(history, faults);
    for (const key of routine) this.#routine.add(key);
    for (const { index, missedEvent } of history.events.of('steadiness'))
      if (missedEvent) this.#moments.get(faults[index ?? -1]?.moment ?? '')?.seen.pop();
    for (const { fault, events, moments } of reactions) {
      const news = events.difference(this.#events);
      const known = this.#moments.get(fault.moment ?? '');
      if (known !== undefined) known.wasHit = true;
      const choice = known ?? this.#openings.get(fault.move);
      if (choice !== undefined && news.size > 0) choice.effort -= NEWS_BONUS;
      for (const key of news) this.#events.add(key);
      for (const moment of moments) {
        const { length } = moment.after;
        if (length === 1 || (length < LONGEST_EPISODE && news.has(keyOf(moment.event))))
          this.#add(moment);
      }
    }
  }

  /** Does not generate the last of these faults again: neither its moment, nor its move if it is a first fault. */
  retire(faults: readonly GeneratedFault[]): void {
    const { move, moment } = faults.at(-1) ?? {};
    const choice =
      moment === undefined ? move && this.#openings.get(move) : this.#moments.get(moment);
    if (choice !== undefined) choice.isRetired = true;
  }

  #add(moment: Moment): void {
    if (this.#faultsAt(moment).length === 0 || !canAwait(moment, this.#promise)) return;
    const { seen } = this.#moments.getOrInsertComputed(moment.key, (key) => {
      const tries = this.#isOwn(Math.floor(seededRandom(this.#seed, key).next() * SEEDS)) ? 0 : 1;
      return { seen: [], tries, effort: tries - (moment.isChange ? CHANGE_BONUS : 0) };
    });
    if (seen.push(moment) > KEPT_OCCURRENCES) seen.shift();
  }

  /** A fault that fails a healthy cluster would fail at any moment. */
  #faultsAt(moment: Moment): readonly FurtherFault[] {
    return furtherFaultsAt(moment, this.#promise).filter(
      ({ move }) => !this.#openings.get(move)?.isRetired,
    );
  }

  #episode(random: Random): readonly GeneratedFault[] {
    const openings = [...this.#openings].filter(([, { isRetired }]) => !isRetired);
    const isOpen = ({ move, moment }: GeneratedFault): boolean =>
      !(moment === undefined ? this.#openings.get(move) : this.#moments.get(moment))?.isRetired;
    const moments = [...this.#moments.values()].flatMap((known) => {
      const moment = known.seen.findLast(({ after }) => after.every(isOpen));
      return known.isRetired || moment === undefined || this.#faultsAt(moment).length === 0
        ? []
        : [[moment, known] as const];
    });
    const share = openings.some(([, { effort }]) => effort === 0)
      ? OPENINGS.atFirst
      : OPENINGS.later;
    const used = new Set(
      moments.flatMap(([{ event }, { tries }]) => (tries > 0 ? keyOf(event) : [])),
    );
    const penaltyOf = ({ event }: Moment): number =>
      (used.has(keyOf(event)) ? REPEAT_PENALTY : 0) +
      (this.#routine.has(keyOf(event)) ? ROUTINE_PENALTY : 0);
    const [moment, known] =
      (random.next() < share ? undefined : take(moments, random, penaltyOf)) ?? [];
    if (moment !== undefined && known !== undefined)
      return withFurtherFault(moment, this.#nextFaultAt(moment, known), {
        promise: this.#promise,
        random,
      });
    const [move] = take(openings, random) ?? [];
    if (move === undefined) return [];
    const target = targetOf(move.aim, random.pick(this.#promise.machines));
    return [{ move, injection: afterRecovery(move.fault(randomDuration(move, random)), target) }];
  }

  /**
   * The most severe fault comes first early, and then later in the stage that the event begins. The others follow in
   * an order that the seed decides for each moment. Each further round is late.
   */
  #nextFaultAt(moment: Moment, known: KnownMoment): FurtherFault {
    const [first, ...others] = this.#faultsAt(moment);
    if (first === undefined) throw new RangeError(`no fault can be injected at ${moment.key}`);
    const late = moment.lastsMs > LONG_STAGE_MS ? [{ ...first, isLate: true }] : [];
    const all = [first, ...late, ...shuffled(others, seededRandom(this.#seed, moment.key))];
    const fault = all[known.tries % all.length] ?? first;
    known.tries += 1;
    return known.tries > all.length ? { ...fault, isLate: true } : fault;
  }
}

/** A node may report a state that the dry run does not know, and a refused schedule would end the search. */
function canAwait({ event }: Moment, { topology, workloads }: SurvivalPromise): boolean {
  if ('log' in event) return true;
  const schedule = [at(0, none({ lasts: 1 }), eventNode(), { event })];
  return (
    refusalOf({ name: 'explore', title: '', topology, workloads, schedule, expect: [] }) ===
    undefined
  );
}

/** Picks one of the choices with the least effort, and charges it for an episode. */
function take<Item, Own extends Choice>(
  choices: readonly (readonly [Item, Own])[],
  random: Random,
  penaltyOf: (item: Item) => number = () => 0,
): readonly [Item, Own] | undefined {
  const efforts = choices.map(([item, { effort }]) => effort + penaltyOf(item));
  const least = Math.min(...efforts);
  if (choices.length === 0) return undefined;
  const taken = random.pick(choices.filter((_, index) => efforts[index] === least));
  taken[1].effort += 1;
  return taken;
}

/** A margin, because probes are some milliseconds apart and a fault is injected slightly late. */
const MARGIN_MS = 500;

/** Extends the last fault to the stability window. A shorter one without downtime proves nothing. */
function withLongLastFault(
  faults: readonly GeneratedFault[],
  { timing }: SurvivalPromise,
): readonly GeneratedFault[] {
  const seenMs = { ...defaultTiming, ...timing }.stabilityMs + MARGIN_MS;
  const last = faults.at(-1);
  if (last === undefined || last.move.lastsMs[1] === 0 || last.injection.fault.lastsMs >= seenMs)
    return faults;
  return faults.with(-1, {
    ...last,
    injection: { ...last.injection, fault: last.move.fault(seenMs) },
  });
}
