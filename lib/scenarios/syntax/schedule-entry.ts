import type { FaultSpec } from '../../core/model/fault.ts';
import { afterRecovery, at, type Injection } from '../../core/model/schedule.ts';
import type { Target } from '../../core/model/target.ts';
import { AFTER_RECOVERY, type ScheduleEntry } from './document.ts';
import type { Named } from './named.ts';
import { targetEntryOf } from './target.ts';

/** Builds a scheduled fault from its entry in a scenario file. */
export function injectionOfEntry(
  words: ScheduleEntry,
  fault: FaultSpec,
  target: Target,
): Injection {
  const { at: when, withinMs, jitterMs, tick } = words;
  const moment = { tick, ...(jitterMs === undefined ? {} : { jitterMs }) };
  return when === AFTER_RECOVERY
    ? afterRecovery(fault, target, { ...moment, ...(withinMs === undefined ? {} : { withinMs }) })
    : at(when, fault, target, moment);
}

/** The same scheduled fault with default options. */
const withDefaults = (injection: Injection): Injection =>
  'atMs' in injection.when
    ? at(injection.when.atMs, injection.fault, injection.target)
    : afterRecovery(injection.fault, injection.target);

/** Converts a scheduled fault to its entry in a scenario file, omitting defaults. */
export function scheduleEntryOf(injection: Injection, fault: Named): ScheduleEntry {
  const { when, jitterMs, tick, target } = injection;
  const expected = withDefaults(injection);
  const within = 'recoveredWithinMs' in when ? when.recoveredWithinMs : undefined;
  const usually =
    'recoveredWithinMs' in expected.when ? expected.when.recoveredWithinMs : undefined;
  return {
    at: 'atMs' in when ? when.atMs : AFTER_RECOVERY,
    ...(within === usually || within === undefined ? {} : { withinMs: within }),
    ...(jitterMs === expected.jitterMs ? {} : { jitterMs }),
    ...(tick && { tick }),
    fault,
    target: targetEntryOf(target),
  };
}
