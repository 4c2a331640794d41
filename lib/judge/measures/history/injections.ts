import type { History } from '../../../core/history/events.ts';
import type { EventOf } from '../../../core/history/history.ts';
import { isStep } from '../../../core/model/step.ts';

/** An injected fault. `at` is the fault time, f in the definitions of the measures. */
export interface InjectedFault {
  readonly index: number;
  /** The step, for a fault that affects machines one after another. */
  readonly step: number | undefined;
  readonly at: number;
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
 * and neither are waits, which cause nothing.
 */
export function injectedFaults({ events, header }: History): readonly InjectedFault[] {
  const kinds = new Map(events.of('injection').map(({ index, fault }) => [index, fault]));
  const injected = events
    .recorded('injected')
    .filter(({ event }) => kinds.get(event.index) !== 'wait')
    .toSorted((one, other) => one.event.t - other.event.t);
  const isAStep = ({ index }: EventOf<'injected'>): boolean => isStep(kinds.get(index) ?? '');
  // An outage that begins while a fault is active may be due to it, whichever steps ran meanwhile. The
  // same holds for a fault that follows too soon to distinguish the two.
  const nextAfter = (own: EventOf<'injected'>, order: number): EventOf<'injected'> | undefined => {
    const later = injected.slice(order + 1).map(({ event }) => event);
    const overlaps = (one: EventOf<'injected'>): boolean =>
      isAStep(one) || (one.index !== own.index && one.t < own.t + header.stabilityMs);
    if (later[0] === undefined || !overlaps(later[0])) return later[0];
    const end = events.of('healed').find((one) => one.index === own.index && one.step === own.step);
    return later.find((one) => !overlaps(one) || (end !== undefined && one.t >= end.t));
  };
  return injected.map(({ event, position }, order) => ({
    index: event.index,
    step: event.step,
    at: event.t,
    uncertaintyMs: event.uncertaintyMs,
    from: earliest(event),
    previousAt: injected[order - 1]?.event.t ?? Number.NEGATIVE_INFINITY,
    nextFrom: earliest(nextAfter(event, order)),
    evidence: position,
  }));
}

function earliest(injected: EventOf<'injected'> | undefined): number {
  if (injected === undefined) return Number.POSITIVE_INFINITY;
  const { t, uncertaintyMs, orderedAt = t } = injected;
  return Math.min(t - uncertaintyMs, orderedAt);
}

/** The subject of a finding about a fault. */
export const subjectOf = ({ index, step }: InjectedFault): { faultIndex: number; step?: number } =>
  step === undefined ? { faultIndex: index } : { faultIndex: index, step };
