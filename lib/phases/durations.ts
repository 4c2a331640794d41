import { type Scenario, type Timing, timingOf } from '../core/model/scenario.ts';
import type { Injection } from '../core/model/schedule.ts';
import { healthyForMs, steadyAtMostMs } from './health.ts';

/** The minimum and maximum of a duration. */
export interface Span {
  readonly leastMs: number;
  readonly mostMs: number;
}

/** The durations of the phases between forming and the final reads, according to the scenario. */
export interface PhaseSpans {
  readonly steady: Span;
  readonly chaos: Span;
  readonly settle: Span;
}

/**
 * Uses only the timing and the schedule, so the time for injecting and proving faults is not
 * included. A fault after recovery is injected at the earliest after one healthy stability window.
 */
export function phaseSpans(scenario: Scenario, jitters: readonly number[]): PhaseSpans {
  const timing = timingOf(scenario);
  const well = healthyForMs(timing);
  const machines = scenario.topology.machines.length;
  let chaos: Span = { leastMs: 0, mostMs: 0 };
  for (const [index, injection] of scenario.schedule.entries()) {
    const begin = beginOf(injection, chaos, well);
    const lasts = (jitters[index] ?? 0) + lastsFor(injection, machines);
    chaos = {
      leastMs: Math.max(chaos.leastMs, begin.leastMs + lasts),
      mostMs: Math.max(chaos.mostMs, begin.mostMs + lasts),
    };
  }
  return {
    steady: { leastMs: timing.steadyMs, mostMs: steadyAtMostMs(timing) },
    chaos,
    settle: settleOf(timing, well),
  };
}

const settleOf = ({ recoverWithinMs }: Timing, well: number): Span => ({
  leastMs: Math.min(well, recoverWithinMs),
  mostMs: recoverWithinMs,
});

const beginOf = ({ when }: Injection, before: Span, well: number): Span =>
  'atMs' in when
    ? { leastMs: when.atMs, mostMs: when.atMs }
    : {
        leastMs: before.leastMs + Math.min(well, when.recoveredWithinMs),
        mostMs: before.mostMs + when.recoveredWithinMs,
      };

/** The time from a fault's first injection to its last heal. */
function lastsFor({ fault, target: { selection, order } }: Injection, machines: number): number {
  if (order.order === 'together') return fault.lastsMs;
  const steps = stepsOf(selection, machines);
  return order.order === 'rolling'
    ? steps * fault.lastsMs
    : (steps - 1) * order.everyMs + fault.lastsMs;
}

function stepsOf(selection: Injection['target']['selection'], machines: number): number {
  switch (selection.select) {
    case 'role':
    case 'machine':
      return 1;
    case 'named':
      return selection.names.length;
    case 'some':
      return selection.count;
    case 'minority':
      return Math.ceil(machines / 2) - 1;
    case 'majority':
      return Math.floor(machines / 2) + 1;
    default:
      return machines;
  }
}
