import type { FaultSpec } from '../../../model/scenario/fault.ts';
import {
  type AwaitedEvent,
  afterPrevious,
  afterRecovery,
  at,
  type Injection,
  withPrevious,
} from '../../../model/scenario/schedule.ts';
import { isStep, isUntargeted } from '../../../model/scenario/step.ts';
import type { Target } from '../../../model/scenario/target.ts';
import {
  AFTER_PREVIOUS,
  AFTER_RECOVERY,
  delayOf,
  type ScheduleEntry,
  WITH_PREVIOUS,
} from './document.ts';
import type { Named } from './named.ts';
import { targetEntryOf, targetOf } from './target.ts';

/** Builds a scheduled fault from its entry in a scenario file. */
export function injectionOfEntry(
  entry: Pick<
    ScheduleEntry,
    'at' | 'withinMs' | 'jitterMs' | 'tick' | 'event' | 'until' | 'repeat'
  >,
  fault: FaultSpec,
  target: Target,
): Injection {
  const { at: when, withinMs, jitterMs, tick, until, repeat } = entry;
  const event = entry.event && eventOf(entry.event);
  const moment = { tick, event, until, repeat, ...(jitterMs === undefined ? {} : { jitterMs }) };
  if (typeof when === 'number') return at(when, fault, target, moment);
  if (when === WITH_PREVIOUS) return withPrevious(fault, target, moment);
  const delayMs = delayOf(when);
  return delayMs === undefined
    ? afterRecovery(fault, target, { ...moment, ...(withinMs === undefined ? {} : { withinMs }) })
    : afterPrevious(fault, target, { ...moment, delayMs });
}

/** Builds an event from its entry. The schema has checked that it has one kind. */
export const eventOf = ({ on, ...event }: NonNullable<ScheduleEntry['event']>): AwaitedEvent =>
  ({ ...event, ...(on && { on: targetOf(on) }) }) as AwaitedEvent;

const eventEntryOf = ({ on, ...event }: AwaitedEvent): ScheduleEntry['event'] => ({
  ...event,
  ...(on && { on: targetEntryOf(on) }),
});

/** Converts a scheduled fault to its entry in a scenario file, omitting defaults. */
export function scheduleEntryOf(injection: Injection, named: Named): ScheduleEntry {
  const { when, jitterMs, tick, until, repeat, fault, target } = injection;
  const time = timeOf(when);
  const event = injection.event && eventEntryOf(injection.event);
  const usual = injectionOfEntry({ at: time, event }, fault, target);
  const within = 'recoveredWithinMs' in when ? when.recoveredWithinMs : undefined;
  const usually = 'recoveredWithinMs' in usual.when ? usual.when.recoveredWithinMs : undefined;
  return {
    at: time,
    ...(within === usually || within === undefined ? {} : { withinMs: within }),
    ...(jitterMs === usual.jitterMs ? {} : { jitterMs }),
    ...(tick && { tick }),
    ...(event && { event }),
    ...(isStep(fault.kind) ? { step: named } : { fault: named }),
    ...(until && { until }),
    ...(repeat && { repeat }),
    ...(!isUntargeted(fault.kind) && { target: targetEntryOf(target) }),
  };
}

function timeOf(when: Injection['when']): ScheduleEntry['at'] {
  if ('atMs' in when) return when.atMs;
  if ('recoveredWithinMs' in when) return AFTER_RECOVERY;
  if (when.withPrevious) return WITH_PREVIOUS;
  const { afterPreviousMs: ms } = when;
  if (ms === 0) return AFTER_PREVIOUS;
  return `${ms % 1_000 === 0 ? `${ms / 1_000}s` : `${ms}ms`} ${AFTER_PREVIOUS}`;
}
