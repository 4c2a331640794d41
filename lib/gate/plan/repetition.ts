// Which faults of a scenario can be repeated on one cluster, and which assertions belong to each of them.
import { isDeepStrictEqual } from 'node:util';
import type { Assertion } from '../../history/format/assertion.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { isStep } from '../../model/scenario/step.ts';
import { MIN_SAMPLES } from './plan.ts';

/** Recovery times that are compared between the arms. */
export const comparedTimes: readonly string[] = [
  'rto.all',
  'rto.servers',
  'rto.redundancy',
  'longest-outage',
  'downtime',
];

/** Measures that are known as soon as the cluster has recovered from a fault. */
export const recoveryMeasures: readonly string[] = [
  ...comparedTimes,
  'rto.any',
  'fenced-per-fault',
];

const isPerFault = ({ measure }: Assertion): boolean =>
  recoveryMeasures.includes(measure) || measure === 'rpo';

/** Whether an assertion's limit is independent of the number of faults. `deaf` is a maximum, not a sum. */
const holdsForAnyLength = (one: Assertion): boolean =>
  one.rate === undefined &&
  (isPerFault(one) || (one.blow === undefined && (one.atMost === 0 || one.measure === 'deaf')));

/**
 * Whether each fault can be injected on its own and repeated. That is not so for faults at fixed
 * times, which may overlap, for steps and other changes that no heal undoes, or with a limit that
 * depends on the length of the run, such as "at most one fencing" or "99 % available".
 */
export function canRepeat({ schedule, expect, waivers = [], timing }: Scenario): boolean {
  // No sample would include an outage during the watch.
  if (timing?.watchMs !== undefined) return false;
  const isOneByOne = schedule.slice(1).every(({ when }) => 'recoveredWithinMs' in when);
  const isUndone = schedule.every(
    ({ fault: { kind, settings } }) =>
      !isStep(kind) && !('services' in settings || 'hostname' in settings),
  );
  const amounts = waivers.map(({ measure, atMost = 0 }) => ({ measure, atMost }));
  const isPerSample = [...expect, ...amounts].every(holdsForAnyLength);
  return schedule.length > 0 && isOneByOne && isUndone && isPerSample;
}

/**
 * Whether one run of a scenario with a long watch is enough: it has no fault, or it repeats each
 * fault as often as the gate would.
 */
export const isSoakTest = ({ schedule, timing }: Scenario): boolean =>
  timing?.watchMs !== undefined &&
  schedule.every(
    ({ fault, target }) =>
      fault.kind === 'none' ||
      schedule.filter((one) => isDeepStrictEqual([one.fault, one.target], [fault, target]))
        .length >= MIN_SAMPLES,
  );

/** The assertions about one fault, by its position. */
export const limitsOf = ({ expect }: Scenario, index: number): readonly Assertion[] =>
  expect.filter((one) => isPerFault(one) && (one.blow ?? index) === index);

/** The assertions about a whole run. */
export const runAssertions = ({ expect }: Scenario): readonly Assertion[] =>
  expect.filter((one) => !isPerFault(one));
