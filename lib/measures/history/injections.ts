import type { History } from '../../core/history/events.ts';
import type { EventOf } from '../../core/history/history.ts';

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

/** The injected faults, in time order. Faults that were only planned are not included. */
export function injectedFaults({ events }: History): readonly InjectedFault[] {
  const injected = events
    .recorded('injected')
    .toSorted((one, other) => one.event.t - other.event.t);
  return injected.map(({ event, position }, order) => ({
    index: event.index,
    step: event.step,
    at: event.t,
    uncertaintyMs: event.uncertaintyMs,
    from: earliest(event),
    previousAt: injected[order - 1]?.event.t ?? Number.NEGATIVE_INFINITY,
    nextFrom: earliest(injected[order + 1]?.event),
    evidence: position,
  }));
}

function earliest(injected: EventOf<'injected'> | undefined): number {
  if (injected === undefined) return Number.POSITIVE_INFINITY;
  const { t, uncertaintyMs, orderedAt = t } = injected;
  return Math.min(t - uncertaintyMs, orderedAt);
}

/** The subject of a finding about a fault. */
export const subjectOf = ({ index, step }: InjectedFault): { blow: number; step?: number } =>
  step === undefined ? { blow: index } : { blow: index, step };
