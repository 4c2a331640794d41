import type { FaultSpec } from '../core/fault.ts';
import { afterRecovery, at, type Blow } from '../core/schedule.ts';
import type { Target } from '../core/target.ts';
import { AFTER_RECOVERY, type BlowWords } from './document.ts';
import type { Named } from './named.ts';
import { wordsOfTarget } from './target-words.ts';

/** Builds a scheduled fault from its entry in a scenario file. */
export function blowOf(words: BlowWords, fault: FaultSpec, target: Target): Blow {
  const { at: when, withinMs, jitterMs, tick } = words;
  const moment = { tick, ...(jitterMs === undefined ? {} : { jitterMs }) };
  return when === AFTER_RECOVERY
    ? afterRecovery(fault, target, { ...moment, ...(withinMs === undefined ? {} : { withinMs }) })
    : at(when, fault, target, moment);
}

/** The same scheduled fault with default options. */
const usual = (blow: Blow): Blow =>
  'atMs' in blow.when
    ? at(blow.when.atMs, blow.fault, blow.target)
    : afterRecovery(blow.fault, blow.target);

/** Converts a scheduled fault to its entry in a scenario file, omitting defaults. */
export function wordsOfBlow(blow: Blow, fault: Named): BlowWords {
  const { when, jitterMs, tick, target } = blow;
  const expected = usual(blow);
  const within = 'recoveredWithinMs' in when ? when.recoveredWithinMs : undefined;
  const usually =
    'recoveredWithinMs' in expected.when ? expected.when.recoveredWithinMs : undefined;
  return {
    at: 'atMs' in when ? when.atMs : AFTER_RECOVERY,
    ...(within === usually || within === undefined ? {} : { withinMs: within }),
    ...(jitterMs === expected.jitterMs ? {} : { jitterMs }),
    ...(tick && { tick }),
    fault,
    target: wordsOfTarget(target),
  };
}
