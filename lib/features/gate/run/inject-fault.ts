import { seededRandom } from '../../../core/async/random.ts';
import type { HistoryEvent } from '../../../core/history/history.ts';
import type { SystemTimer } from '../../../core/product/periodic-timer.ts';
import type { CheckedFault } from '../../../run/phases/chaos/check-schedule.ts';
import { injectInOrder, resolveTargetNow } from '../../../run/phases/chaos/inject-in-order.ts';
import type { SteadyStage } from '../../../run/phases/stage.ts';

export interface InjectOptions {
  readonly checked: CheckedFault;
  /** Its position among the faults of this run. */
  readonly index: number;
  /** Seeds the random choice of the target. It is the same for both samples of a pair. */
  readonly purpose: string;
  readonly timers: readonly SystemTimer[];
  readonly onMissedTick: (() => void) | undefined;
}

/** Injects a fault and heals it. Resolves to the time for which it was active, in ms. */
export async function injectFault(injection: InjectOptions, stage: SteadyStage): Promise<number> {
  const { checked, index, purpose, timers, onMissedTick } = injection;
  const serving = await stage.findServing?.(checked.injection);
  const random = seededRandom(stage.seed, purpose);
  const steps = resolveTargetNow(checked.injection.target, { ...stage, serving, random });
  let injectedAt = 0;
  let heldMs = checked.injection.fault.lastsMs;
  const record = (event: HistoryEvent): void => {
    stage.recorder.record(event);
    if (event.type === 'injected') injectedAt = event.t;
    if (event.type === 'healed' && event.step === undefined && event.orderedAt !== undefined)
      heldMs = Math.min(heldMs, Math.round(event.orderedAt - injectedAt));
  };
  const options = { ...stage, serving, timers, onMissedTick, recorder: { record } };
  await injectInOrder(checked, index, steps, options);
  return heldMs;
}
