import type { Random } from '../../../core/async/random.ts';
import type { Injection } from '../../../core/model/schedule.ts';
import type { PeriodicTimer } from '../../../core/product/periodic-timer.ts';

/**
 * Targeting a timer's phase takes up to three periods. For a longer timer, that costs more time
 * than it saves.
 */
const MAX_TARGETED_PERIOD_MS = 5_000;

/** The range of the random delay, whatever timers are known. */
const DELAY_MS = { atLeast: 1_000, atMost: 15_000 } as const;

const GOLDEN_RATIO = (Math.sqrt(5) - 1) / 2;

/**
 * Where in a timer's period both samples of a pair are injected, from 0 to 1. Multiples of the golden ratio are spread
 * evenly, however early the gate stops.
 */
export const phaseOf = (pair: number): number => ((pair + 1) * GOLDEN_RATIO) % 1;

/**
 * When to inject: after a delay, and then, if `tick` is set, at a fixed time after a timer's tick.
 */
export interface InjectionTime extends Pick<Injection, 'tick'> {
  readonly delayMs: number;
}

export interface InjectionTimeOptions {
  /** The timers that affect the fault, the most important first. */
  readonly timers: readonly PeriodicTimer[];
  readonly pair: number;
  /** Must differ between the arms. */
  readonly random: Random;
}

/**
 * When to inject a fault. If a timer's ticks can be observed, both arms get the same phase of it.
 * Other timers get a random phase in each arm. Otherwise two clusters that are sampled in step
 * would keep the offset between their timers, and one arm would seem faster in most pairs.
 */
export function injectionTimeOf(
  injection: Injection,
  { timers, pair, random }: InjectionTimeOptions,
): InjectionTime {
  if (injection.tick !== undefined) return { delayMs: 0, tick: injection.tick };
  const aimed = timers.find(
    (one) => one.sources !== undefined && one.periodMs <= MAX_TARGETED_PERIOD_MS,
  );
  const others = timers.filter((one) => one !== aimed).map(({ periodMs }) => periodMs);
  const rangeMs = Math.max(aimed ? 0 : DELAY_MS.atLeast, injection.jitterMs, ...others);
  const delayMs = Math.round(random.next() * Math.min(rangeMs, DELAY_MS.atMost));
  if (aimed === undefined) return { delayMs };
  return { delayMs, tick: { of: aimed.name, afterMs: Math.round(phaseOf(pair) * aimed.periodMs) } };
}
