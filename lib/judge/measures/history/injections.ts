import { type History, memoizePerHistory } from '../../../history/events.ts';
import type { EventOf } from '../../../history/history.ts';
import { isStep } from '../../../model/scenario/step.ts';

/** An injected fault. `at` is the fault time, f in the definitions of the measures. */
export interface InjectedFault {
  readonly index: number;
  /** The step, for a fault that repeats, or affects machines one after another. */
  readonly step: number | undefined;
  /** A control period is the fault `none`. */
  readonly kind: 'fault' | 'step' | 'control';
  /** Set for a write step, which may slow clients down at any time while it runs. */
  readonly isWrite?: true;
  /** Set for the step `load`. */
  readonly changesLoad?: true;
  readonly at: number;
  /** When its healing began, or when the step ended; Infinity if neither happened. */
  readonly endsAt: number;
  /** When the run had last found the cluster steady or recovered; -Infinity if never. */
  readonly steadyAt: number;
  readonly uncertaintyMs: number;
  /**
   * The earliest time at which the fault may have taken effect. It may have caused any failure from
   * then on.
   */
  readonly from: number;
  /** When the previous fault was injected; -Infinity for the first fault. */
  readonly previousAt: number;
  /**
   * The earliest time at which the next fault may have taken effect; Infinity for the last fault.
   */
  readonly nextFrom: number;
  /** Position of its `injected` event. */
  readonly evidence: number;
}

/**
 * The injected faults and the steps, in time order. Faults that were only planned are not included,
 * and neither are waits and stops of a workload, which cause nothing.
 */
export const injectedFaults = memoizePerHistory(({ events, header }): readonly InjectedFault[] => {
  const kinds = new Map(events.of('injection').map(({ index, fault }) => [index, fault]));
  const harmless = new Set(
    events
      .of('injection')
      .filter(isHarmless)
      .map(({ index }) => index),
  );
  const injected = events
    .recorded('injected')
    .filter(({ event }) => !harmless.has(event.index))
    .toSorted((one, other) => one.event.t - other.event.t);
  const isAStep = ({ index }: EventOf<'injected'>): boolean => isStep(kinds.get(index) ?? '');
  const endOf = (own: EventOf<'injected'>): EventOf<'healed'> | undefined =>
    events.of('healed').find((one) => one.index === own.index && one.step === own.step);
  // The entry that ends a fault's period. Steps that run while the fault is active do not end it,
  // because the fault may still cause an outage then. Nor does a fault that follows too soon for
  // the two to be distinguished.
  const nextAfter = (own: EventOf<'injected'>, order: number): EventOf<'injected'> | undefined => {
    const later = injected.slice(order + 1).map(({ event }) => event);
    const overlaps = (one: EventOf<'injected'>): boolean =>
      isAStep(one) || (one.index !== own.index && one.t < own.t + header.stabilityMs);
    if (later[0] === undefined || !overlaps(later[0])) return later[0];
    const end = endOf(own);
    return later.find((one) => !overlaps(one) || (end !== undefined && one.t >= end.t));
  };
  return injected.map(({ event, position }, order) => ({
    index: event.index,
    step: event.step,
    kind: kindOf(kinds.get(event.index) ?? ''),
    ...(kinds.get(event.index) === 'write' && { isWrite: true as const }),
    ...(kinds.get(event.index) === 'load' && { changesLoad: true as const }),
    at: event.t,
    endsAt:
      (isAStep(event) ? undefined : endOf(event)?.orderedAt) ??
      endOf(event)?.t ??
      Number.POSITIVE_INFINITY,
    steadyAt:
      events.of('steadiness').findLast(({ t, steady }) => steady && t <= event.t)?.t ??
      Number.NEGATIVE_INFINITY,
    uncertaintyMs: event.uncertaintyMs,
    from: earliest(event, events),
    previousAt: injected[order - 1]?.event.t ?? Number.NEGATIVE_INFINITY,
    nextFrom: earliest(nextAfter(event, order), events),
    evidence: position,
  }));
});

const isHarmless = ({ fault, settings }: EventOf<'injection'>): boolean =>
  fault === 'wait' ||
  (fault === 'load' && settings['action'] === 'stop' && !settings['connections']);

function kindOf(fault: string): InjectedFault['kind'] {
  if (fault === 'none') return 'control';
  return isStep(fault) ? 'step' : 'fault';
}

/** Whether an entry of the schedule is meant to do damage, unlike a step or a control period. */
export const isFault = ({ kind }: InjectedFault): boolean => kind === 'fault';

/** A slow stop or shutdown has a large uncertainty, which must not reach back to the time before it was due. */
function earliest(injected: EventOf<'injected'> | undefined, events: History['events']): number {
  if (injected === undefined) return Number.POSITIVE_INFINITY;
  const { t, uncertaintyMs, orderedAt = t, index, step } = injected;
  const due = events.of('injection').find((one) => one.index === index && one.step === step);
  return Math.min(orderedAt, Math.max(t - uncertaintyMs, due?.t ?? Number.NEGATIVE_INFINITY));
}

/** The subject of a finding about a fault. */
export const subjectOf = ({ index, step }: InjectedFault): { faultIndex: number; step?: number } =>
  step === undefined ? { faultIndex: index } : { faultIndex: index, step };
