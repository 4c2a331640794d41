import {
  periodicTimersFor,
  periodicTimersOf,
} from '../../configuration/predict/periodic-timers.ts';
import { seededRandom, shuffled } from '../../core/async/random.ts';
import { UsageError } from '../../core/errors/errors.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { faultsOf, type KeptFault, withSchedule } from '../../model/scenario/scenario.ts';
import type { Injection } from '../../model/scenario/schedule.ts';
import { describeTarget } from '../../model/scenario/target.ts';
import type { Topology } from '../../model/scenario/topology.ts';

export interface SweepOptions {
  /** The fault's number, from 1. Required if the scenario has several faults. */
  readonly fault?: number | undefined;
  readonly timer?: string | undefined;
  /** The period in ms, for a timer that Blackstart does not know. */
  readonly period?: number | undefined;
  readonly moments: number;
  readonly trials: number;
  readonly seed: number;
}

export interface SweptTimer {
  /** Undefined if the user gave the period. */
  readonly name: string | undefined;
  readonly periodMs: number;
  /**
   * The event from which offsets are measured. Undefined if no tick can be observed; they are then
   * measured from when the cluster is steady.
   */
  readonly tick: string | undefined;
}

export interface PlannedRun {
  /** From 1. */
  readonly moment: number;
  readonly afterMs: number;
  readonly seed: number;
  readonly scenario: Scenario;
}

export interface SweepPlan extends Pick<SweepOptions, 'moments' | 'trials' | 'seed'> {
  readonly scenario: string;
  readonly sweptFault: string;
  readonly timer: SweptTimer;
  /** Other timers that affect the fault. */
  readonly otherTimers: readonly string[];
  readonly runs: readonly PlannedRun[];
}

const MAX_RUNS = 500;

/**
 * Plans runs that inject one fault of a scenario at offsets spread evenly over a period. Each round has every offset, in a
 * new random order, so that a host that gets slower is not mistaken for a timer.
 *
 * @param topology the scenario's topology, with the files that the runs will use
 */
export function planSweep(
  scenario: Scenario,
  topology: Topology,
  options: SweepOptions,
): SweepPlan {
  const { moments, trials, seed } = options;
  if (moments < 2 || moments * trials > MAX_RUNS) {
    throw new UsageError(
      `sweep: expected at least 2 moments and at most ${MAX_RUNS} runs, found --moments ${moments} --trials ${trials}`,
      { hint: 'The number of runs is --moments times --trials, and each run uses a new cluster.' },
    );
  }
  const { was, injection } = chosenFault(scenario, options.fault);
  const timer = chosenTimer(injection, topology, options);
  const all = Array.from({ length: moments }, (_, index) => {
    const afterMs = Math.round((index * timer.periodMs) / moments);
    return {
      moment: index + 1,
      afterMs,
      scenario: withSchedule(scenario, [{ was, injection: atOffset(injection, timer, afterMs) }]),
    };
  });
  const random = seededRandom(seed, 'sweep');
  return {
    scenario: scenario.name,
    sweptFault: describeSweptFault(injection),
    timer,
    moments,
    trials,
    seed,
    otherTimers: periodicTimersFor(injection, topology).flatMap(({ name }) =>
      name === timer.name ? [] : name,
    ),
    runs: Array.from({ length: trials }, () => shuffled(all, random))
      .flat()
      .map((run, index) => ({ ...run, seed: (seed + index) % 2 ** 31 })),
  };
}

function chosenFault(scenario: Scenario, number: number | undefined): KeptFault {
  const injections = faultsOf(scenario);
  const chosen =
    number === undefined && injections.length > 1 ? undefined : injections[(number ?? 1) - 1];
  if (chosen === undefined) {
    const listed = injections.map(
      ({ was, injection }) => `--fault ${was + 1}: ${describeSweptFault(injection)}`,
    );
    throw new UsageError(
      number === undefined
        ? `${scenario.name}: expected one fault to sweep, found ${injections.length}`
        : `--fault: expected at most ${injections.length}, found ${number}`,
      { hint: ['A sweep injects one fault and leaves out the others.', ...listed].join('\n    ') },
    );
  }
  if (chosen.injection.target.order.order === 'together') return chosen;
  throw new UsageError(
    `${scenario.name}: expected a fault that is injected in one step, found ${describeSweptFault(chosen.injection)}`,
    { hint: 'Target one machine, or several machines together.' },
  );
}

function chosenTimer(
  injection: Injection,
  topology: Topology,
  { timer, period }: SweepOptions,
): SweptTimer {
  if (period !== undefined) return { name: undefined, periodMs: period, tick: undefined };
  const known = periodicTimersOf(topology);
  const wanted = timer ?? injection.tick?.of;
  const tick =
    wanted === undefined
      ? periodicTimersFor(injection, topology)[0]
      : known.find(({ name }) => name === wanted);
  if (tick !== undefined)
    return { name: tick.name, periodMs: tick.periodMs, tick: tick.sources && tick.tick };
  const choices = known.map(({ name }) => `--timer ${name}, or `).join('');
  throw new UsageError(
    wanted === undefined
      ? `sweep: with these files, no known timer affects this fault: ${describeSweptFault(injection)}`
      : `--timer: expected a timer that ${topology.name} has with these files, found '${wanted}'`,
    {
      hint: `Give ${choices}a period to sweep over, such as --period 1s. docs/guides/sweep.md lists the timers, which only built-in systems have.`,
    },
  );
}

function atOffset(
  { when, fault, target }: Injection,
  { name, tick }: SweptTimer,
  afterMs: number,
): Injection {
  const atMs = 'atMs' in when ? when.atMs : 0;
  const moment =
    name === undefined || tick === undefined
      ? { when: { atMs: atMs + afterMs } }
      : { when: { atMs }, tick: { of: name, afterMs } };
  return { ...moment, jitterMs: 0, fault, target };
}

const describeSweptFault = ({ fault, target }: Injection): string =>
  `${fault.kind} on ${describeTarget(target)}`;
