import { beginWait } from '../../../core/async/waits.ts';
import type { Recorder } from '../../../core/history/history.ts';
import { anyFailed } from '../../../core/history/step-result.ts';
import { entryName } from '../../../core/model/step.ts';
import type { Health } from '../health.ts';
import type { CheckedFault } from './check-schedule.ts';
import type { InjectAndHealOptions } from './inject-and-heal.ts';
import { injectInOrder, resolveTargetNow } from './inject-in-order.ts';
import { jittersOf } from './plan-faults.ts';

export interface RunScheduleOptions extends InjectAndHealOptions {
  /** Waits until the cluster is as healthy as it was before the first fault. */
  readonly recovered: (withinMs: number, signal: AbortSignal) => Promise<Health>;
}

/**
 * Runs a schedule. Each fault is injected when it is due, proven, healed after its duration, and
 * proven to be healed. Faults may overlap. Resolves when all are healed. If one causes a harness
 * failure, it waits for the others, so that none is still acting during the cleanup.
 */
export async function runSchedule(
  schedule: readonly CheckedFault[],
  options: RunScheduleOptions,
): Promise<void> {
  const { clock, random } = options;
  const startedAt = clock.now();
  const failing = new AbortController();
  const signal = AbortSignal.any([failing.signal, ...(options.signal ? [options.signal] : [])]);
  const jitters = jittersOf(
    schedule.map(({ injection }) => injection),
    random,
  );
  const injections: Promise<void>[] = [];
  let lost: Health | undefined;
  const isRecovered = async (index: number, withinMs: number): Promise<boolean> => {
    options.progress(`waiting for the cluster to recover before fault ${index + 1}`);
    // If the cluster did not recover before one fault, later faults do not wait for it again.
    const health = lost ?? (await options.recovered(withinMs, signal));
    if (!health.steady) lost = health;
    options.recorder.record({ t: options.timeline.now(), type: 'steadiness', index, ...health });
    return health.steady;
  };
  /** For each entry that failed or was skipped: the position of the first one in its chain. */
  const stoppedBy = new Map<number, number>();
  const recorder: Recorder = {
    record: (event) => {
      options.recorder.record(event);
      if (event.type === 'healed' && anyFailed(event.results))
        stoppedBy.set(event.index, event.index);
      if (event.type === 'injection' && event.machines.length === 0)
        stoppedBy.set(event.index, event.index);
    },
  };
  const followsPrevious = (index: number): boolean => {
    const cause = stoppedBy.get(index - 1);
    if (cause === undefined) return true;
    stoppedBy.set(index, cause);
    recorder.record({
      t: options.timeline.now(),
      type: 'steadiness',
      index,
      steady: false,
      stoppedBy: cause,
      detail: `${entryName(schedule[cause]?.fault.kind ?? '', cause)} did not succeed`,
    });
    return false;
  };
  for (const [index, checked] of schedule.entries()) {
    const { when, target } = checked.injection;
    const jitterMs = jitters[index] ?? 0;
    const earlier = [...injections];
    const untilDue = async (ms: number): Promise<void> => {
      using _wait = beginWait(clock, `${entryName(checked.fault.kind, index)} is due`, ms);
      await clock.sleep(ms, signal);
    };
    const due = async (): Promise<boolean> => {
      if ('recoveredWithinMs' in when) {
        await Promise.all(earlier);
        if (!(await isRecovered(index, when.recoveredWithinMs))) {
          stoppedBy.set(index, index);
          return false;
        }
        await untilDue(jitterMs);
      } else if ('afterPreviousMs' in when) {
        await earlier.at(-1);
        if (!followsPrevious(index)) return false;
        await untilDue(when.afterPreviousMs + jitterMs);
      } else {
        await untilDue(startedAt + when.atMs + jitterMs - clock.now());
      }
      return true;
    };
    const striking = due().then(async (isDue) => {
      if (!isDue) return;
      const serving = options.findServing && (await options.findServing(checked.injection));
      const aimed = { ...options, serving, recorder, signal };
      await injectInOrder(checked, index, resolveTargetNow(target, aimed), aimed);
    });
    injections.push(
      striking.catch((error: unknown) => {
        failing.abort(error);
        throw error;
      }),
    );
  }
  const results = await Promise.allSettled(injections);
  if (results.some(({ status }) => status === 'rejected')) throw failing.signal.reason;
}
