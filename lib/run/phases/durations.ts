import { EVENT_WITHIN_MS } from '../../model/scenario/node-event.ts';
import { type Scenario, type Timing, timingOf } from '../../model/scenario/scenario.ts';
import { type Injection, repeatedMs } from '../../model/scenario/schedule.ts';
import { isStep } from '../../model/scenario/step.ts';
import { healthyForMs, PATIENCE } from './health.ts';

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
  const ends = entrySpans(scenario, jitters).map(({ end }) => end);
  return {
    steady: { leastMs: timing.steadyMs, mostMs: PATIENCE * timing.steadyWithinMs },
    chaos: latestOf(ends),
    settle: settleOf(timing, healthyForMs(timing)),
  };
}

/** When an entry of the schedule begins and ends, counted from the start of the chaos phase. */
export interface EntrySpan {
  readonly begin: Span;
  readonly end: Span;
}

/** The times of every entry of the schedule. */
export function entrySpans(scenario: Scenario, jitters: readonly number[]): readonly EntrySpan[] {
  const well = healthyForMs(timingOf(scenario));
  const machines = scenario.topology.machines.length;
  let all = latestOf([]);
  let previous: EntrySpan = { begin: all, end: all };
  return scenario.schedule.map((injection, index) => {
    const due = afterEvent(beginOf(injection, { all, previous }, well), injection);
    const jitterMs = jitters[index] ?? 0;
    const begin = { leastMs: due.leastMs + jitterMs, mostMs: due.mostMs + jitterMs };
    const { kind, lastsMs, settings } = injection.fault;
    const longestMs = isStep(kind) ? Number(settings['withinMs'] ?? 0) : lastsMs;
    const shortestMs = injection.until === 'written' ? 0 : lastsMs;
    const end = {
      leastMs: due.leastMs + (jitterMs + lastsFor(injection, shortestMs, machines)),
      mostMs: due.mostMs + (jitterMs + lastsFor(injection, longestMs, machines)),
    };
    previous = { begin, end: injection.until === 'written' ? begin : end };
    all = latestOf([all, end]);
    return { begin, end };
  });
}

const latestOf = (spans: readonly Span[]): Span => ({
  leastMs: Math.max(0, ...spans.map(({ leastMs }) => leastMs)),
  mostMs: Math.max(0, ...spans.map(({ mostMs }) => mostMs)),
});

const settleOf = ({ recoverWithinMs, watchMs = 0 }: Timing, well: number): Span => ({
  leastMs: Math.min(well, recoverWithinMs) + watchMs,
  mostMs: PATIENCE * recoverWithinMs + watchMs,
});

function afterEvent(due: Span, { event }: Injection): Span {
  if (event === undefined) return due;
  const { withinMs = EVENT_WITHIN_MS, afterMs = 0 } = event;
  return { leastMs: due.leastMs + afterMs, mostMs: due.mostMs + withinMs + afterMs };
}

/** `all` is the end of all earlier entries, and `previous` is the last one. */
function beginOf(
  { when }: Injection,
  { all, previous }: { readonly all: Span; readonly previous: EntrySpan },
  well: number,
): Span {
  if ('atMs' in when) return { leastMs: when.atMs, mostMs: when.atMs };
  if ('afterPreviousMs' in when) {
    const { afterPreviousMs: delayMs } = when;
    const from = when.withPrevious ? previous.begin : previous.end;
    return { leastMs: from.leastMs + delayMs, mostMs: from.mostMs + delayMs };
  }
  return {
    leastMs: all.leastMs + Math.min(well, when.recoveredWithinMs),
    mostMs: all.mostMs + PATIENCE * when.recoveredWithinMs,
  };
}

/** The time from a fault's first injection to its last heal. */
function lastsFor(
  { target: { selection, order }, repeat }: Injection,
  lastsMs: number,
  machines: number,
): number {
  if (order.order === 'together') return repeatedMs(lastsMs, repeat);
  const steps = stepsOf(selection, machines);
  return order.order === 'rolling' ? steps * lastsMs : (steps - 1) * order.everyMs + lastsMs;
}

function stepsOf(selection: Injection['target']['selection'], machines: number): number {
  switch (selection.select) {
    case 'role':
    case 'machine':
    case 'event':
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
