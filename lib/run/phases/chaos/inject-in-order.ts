import type { Recorder } from '../../../history/history.ts';
import { anyFailed } from '../../../history/step-result.ts';
import type { Repeat } from '../../../model/scenario/schedule.ts';
import { machinesFor, resolveTarget, type Target } from '../../../model/scenario/target.ts';
import { awaitEvent } from './await-event.ts';
import type { CheckedFault } from './check-schedule.ts';
import { type InjectAndHealOptions, injectAndHeal, untilHealDue } from './inject-and-heal.ts';
import { standBy } from './standby.ts';

/** The names of the target machines, grouped by step. Empty if no machine matches. */
export type Steps = readonly (readonly string[])[];

/** Resolves a target with the current observations. */
export const resolveTargetNow = (
  target: Target,
  {
    cluster,
    observations,
    serving,
    seen,
    random,
  }: Pick<InjectAndHealOptions, 'cluster' | 'observations' | 'serving' | 'seen' | 'random'>,
): Steps =>
  resolveTarget(target, {
    machines: machinesFor(target, cluster.machines),
    observations: observations(),
    serving,
    eventOn: seen?.machine,
    random,
  });

/** Runs an entry that is due. It waits for its event, if it has one, and then chooses its targets. */
export async function injectDue(
  checked: CheckedFault,
  index: number,
  stage: InjectAndHealOptions,
): Promise<void> {
  const { event, target } = checked.injection;
  const serving = await stage.findServing?.(checked.injection);
  // Fencing, and the supervisors of an attached project, change links without notice.
  const mayStandBy = stage.fencing === undefined && stage.cluster.borrowed === undefined;
  const needsLinks = event !== undefined && checked.fault.needs.includes('network-rules');
  using standby = mayStandBy && needsLinks ? standBy(stage.cluster, stage.clock) : undefined;
  const seen = event && (await awaitEvent(event, { target, index }, { ...stage, serving }));
  if (event !== undefined && seen === undefined) return;
  const options = { ...stage, serving, seen, standby };
  const steps = resolveTargetNow(target, options);
  // A node may log its first line before Blackstart has proven that it was started.
  if (seen !== undefined) await stage.untilHealed?.(steps.flat());
  await injectInOrder(checked, index, steps, options);
}

/** Runs one scheduled fault, from its first injection to the proof that its last step is healed. */
export async function injectInOrder(
  checked: CheckedFault,
  index: number,
  steps: Steps,
  options: InjectAndHealOptions,
): Promise<void> {
  const { clock, healSignal } = options;
  const { order } = checked.injection.target;
  if (order.order === 'together') {
    const [chosen = []] = steps;
    const { repeat } = checked.injection;
    if (repeat !== undefined && chosen.length > 0)
      return injectRepeatedly(checked, { ...repeat, index, chosen }, options);
    return injectAndHeal(checked, { index, step: undefined, chosen }, options);
  }
  if (steps.length === 0)
    return injectAndHeal(checked, { index, step: undefined, chosen: [] }, options);
  const isFailoverTest = order.order === 'rolling' && checked.injection.until === 'served';
  const running: Promise<void>[] = [];
  const startedAt = clock.now();
  // An operator does not go on to the next machine after a command has failed.
  let hasFailed = false;
  const recorder: Recorder = {
    record: (event) => {
      options.recorder.record(event);
      hasFailed ||= event.type === 'healed' && anyFailed(event.results);
    },
  };
  for (const [step, chosen] of steps.entries()) {
    if (healSignal?.aborted === true || hasFailed) break;
    if (isFailoverTest && step > 0 && !(await hasRecovered({ index, step }, options))) break;
    const injecting = injectAndHeal(checked, { index, step, chosen }, { ...options, recorder });
    if (order.order === 'rolling') await injecting;
    else if (order.order === 'staggered') {
      injecting.catch(() => 'thrown by Promise.all below');
      running.push(injecting);
      if (step + 1 < steps.length) {
        await untilHealDue(startedAt + (step + 1) * order.everyMs - clock.now(), options);
      }
    }
  }
  await Promise.all(running);
}

/**
 * A fault takes effect after its first checks, so it begins that much early. The limit keeps a slow
 * first check from shortening the pause.
 */
const MOST_LEAD_MS = 100;

/** Runs each repetition as a step. It ends early if one is not proven, because the run then cannot pass. */
async function injectRepeatedly(
  checked: CheckedFault,
  { times, upFor, ...place }: Repeat & { readonly index: number; readonly chosen: Steps[number] },
  options: InjectAndHealOptions,
): Promise<void> {
  const { timeline, healSignal } = options;
  const { tick: _, ...withoutTick } = checked.injection;
  let [begunAt, leadMs, healedAt, isProven] = [0, 0, 0, true];
  const recorder: Recorder = {
    record: (event) => {
      options.recorder.record(event);
      if (event.type === 'injection') begunAt = event.t;
      if (event.type === 'injected') leadMs = (event.orderedAt ?? event.t) - begunAt;
      if (event.type === 'healed') healedAt = event.t;
      if (event.type === 'injected' || event.type === 'healed')
        isProven &&= event.proofs.every(({ holds }) => holds);
    },
  };
  await injectAndHeal(checked, { ...place, step: 0 }, { ...options, recorder });
  for (let step = 1; step < times && isProven; step += 1) {
    await untilHealDue(healedAt + upFor - Math.min(leadMs, MOST_LEAD_MS) - timeline.now(), options);
    if (healSignal?.aborted === true) return;
    const again = { ...checked, injection: withoutTick };
    await injectAndHeal(again, { ...place, step }, { ...options, recorder });
  }
}

/**
 * Waits for recovery between the steps of a rolling fault. If the next step began before the last
 * node had rejoined, it would test the loss of two nodes.
 */
async function hasRecovered(
  place: { readonly index: number; readonly step: number },
  { awaitRecovery, recorder, timeline, progress }: InjectAndHealOptions,
): Promise<boolean> {
  if (awaitRecovery === undefined) return true;
  progress(`waiting for the cluster to recover before fault ${place.index + 1}.${place.step + 1}`);
  const health = await awaitRecovery();
  recorder.record({ t: timeline.now(), type: 'steadiness', ...place, ...health });
  return health.steady;
}
