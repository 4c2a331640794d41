import { seededRandom } from '../../core/async/random.ts';
import type { HistoryEvent } from '../../core/history/history.ts';
import type { SystemTimer } from '../../core/product/periodic-timer.ts';
import type { CheckedFault } from '../../phases/chaos/check-schedule.ts';
import { injectAndHeal, resolveTargetNow } from '../../phases/chaos/inject-and-heal.ts';
import type { SteadyStage } from '../../phases/stage.ts';

export interface InjectOptions {
  readonly checked: CheckedFault;
  /** Its position among the faults of this run. */
  readonly index: number;
  /** Seeds the random choice of the target. It is the same for both samples of a pair. */
  readonly purpose: string;
  readonly timers: readonly SystemTimer[];
  /** If given, the fault is healed once service has been back for this long. */
  readonly healAfterStableMs: number | undefined;
  readonly onMissedTick: (() => void) | undefined;
}

const POLL_MS = 100;

/** Injects a fault and heals it. Resolves to the time for which it was active, in ms. */
export async function injectFault(injection: InjectOptions, stage: SteadyStage): Promise<number> {
  const { checked, index, purpose, timers, healAfterStableMs, onMissedTick } = injection;
  const { clock, timeline, operators, signal } = stage;
  const steps = resolveTargetNow(checked.blow.target, {
    ...stage,
    random: seededRandom(stage.seed, purpose),
  });
  let injectedAt: number | undefined;
  const record = (event: HistoryEvent): void => {
    stage.recorder.record(event);
    if (event.type === 'injected') injectedAt = event.t;
  };
  const healing = new AbortController();
  let heldMs = checked.blow.fault.lastsMs;
  const healIfBack = (stableMs: number): void => {
    if (injectedAt === undefined) return;
    const sinceMs = timeline.now() - injectedAt;
    const goodMs = Math.min(...operators.map((operator) => operator.goodForMs()));
    // If no client has noticed the fault, its effect may still come.
    if (goodMs < stableMs || goodMs >= sinceMs) return;
    heldMs = Math.min(heldMs, Math.round(sinceMs));
    healing.abort();
  };
  const options = { ...stage, timers, onMissedTick, recorder: { record }, cure: healing.signal };
  const over = injectAndHeal(checked, index, steps, options).then(() => true);
  while (healAfterStableMs !== undefined && !healing.signal.aborted && signal?.aborted !== true) {
    if (await Promise.race([over, clock.sleep(POLL_MS)])) break;
    healIfBack(healAfterStableMs);
  }
  await over;
  return heldMs;
}
