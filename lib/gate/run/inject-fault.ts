import type { HistoryEvent } from '../../core/history.ts';
import { seededRandom } from '../../core/random.ts';
import type { SystemRhythm } from '../../core/rhythm.ts';
import type { CheckedBlow } from '../../run/check-schedule.ts';
import type { SteadyStage } from '../../run/stage.ts';
import { strike, whomNow } from '../../run/strike.ts';

export interface Injection {
  readonly checked: CheckedBlow;
  /** Its position among the faults of this run. */
  readonly index: number;
  /** Seeds the random choice of the target. It is the same for both samples of a pair. */
  readonly purpose: string;
  readonly rhythms: readonly SystemRhythm[];
  /** If given, the fault is healed once service has been back for this long. */
  readonly healAfterStableMs: number | undefined;
  readonly onMissedTick: (() => void) | undefined;
}

const POLL_MS = 100;

/** Injects a fault and heals it. Resolves to the time for which it was active, in ms. */
export async function injectFault(injection: Injection, stage: SteadyStage): Promise<number> {
  const { checked, index, purpose, rhythms, healAfterStableMs, onMissedTick } = injection;
  const { clock, timeline, operators, signal } = stage;
  const steps = whomNow(checked.blow.target, {
    ...stage,
    random: seededRandom(stage.seed, purpose),
  });
  let injectedAt: number | undefined;
  const record = (event: HistoryEvent): void => {
    stage.recorder.record(event);
    if (event.type === 'injected') injectedAt = event.t;
  };
  const cure = new AbortController();
  let heldMs = checked.blow.fault.lastsMs;
  const healIfBack = (stableMs: number): void => {
    if (injectedAt === undefined) return;
    const sinceMs = timeline.now() - injectedAt;
    const goodMs = Math.min(...operators.map((operator) => operator.goodForMs()));
    // If no client has noticed the fault, its effect may still come.
    if (goodMs < stableMs || goodMs >= sinceMs) return;
    heldMs = Math.min(heldMs, Math.round(sinceMs));
    cure.abort();
  };
  const options = { ...stage, rhythms, onMissedTick, recorder: { record }, cure: cure.signal };
  const over = strike(checked, index, steps, options).then(() => true);
  while (healAfterStableMs !== undefined && !cure.signal.aborted && signal?.aborted !== true) {
    if (await Promise.race([over, clock.sleep(POLL_MS)])) break;
    healIfBack(healAfterStableMs);
  }
  await over;
  return heldMs;
}
