import { beginWait } from '../../../core/async/waits.ts';
import type { Recorder } from '../../../history/history.ts';
import { anyFailed } from '../../../history/step-result.ts';
import type { AnyFault } from '../../../model/scenario/fault.ts';
import { type Scenario, timingOf } from '../../../model/scenario/scenario.ts';
import { awaitedWrite, type Injection } from '../../../model/scenario/schedule.ts';
import { entryName } from '../../../model/scenario/step.ts';
import type { ChaosDriver, Stage } from '../driver.ts';
import { awaitHealthy, type Health, type HealthWaitOptions, healthyForMs } from '../health.ts';
import { type CheckedFault, checkSchedule } from './check-schedule.ts';
import type { InjectAndHealOptions } from './inject-and-heal.ts';
import { injectDue } from './inject-in-order.ts';
import { jittersOf } from './plan-faults.ts';

/**
 * Drives a run by its schedule. Each fault is injected when it is due, proven, healed after its
 * duration, and proven to be healed. Faults may overlap.
 *
 * @throws UsageError if the schedule is invalid
 */
export function scheduleDriver(scenario: Scenario, faults: readonly AnyFault[]): ChaosDriver {
  const schedule = checkSchedule(scenario, faults);
  return {
    injectFaults: (stage) => runSchedule(schedule, stage, healthyForMs(timingOf(scenario))),
  };
}

/** After a harness failure, it waits for the other faults, so that none still acts during the clean-up. */
async function runSchedule(
  schedule: readonly CheckedFault[],
  stage: Stage,
  healthyMs: number,
): Promise<number> {
  const { clock, random } = stage;
  const startedAt = clock.now();
  const failure = new AbortController();
  const signal = AbortSignal.any([failure.signal, ...(stage.signal ? [stage.signal] : [])]);
  const entries = schedule.map(({ injection }) => injection);
  const jitters = jittersOf(entries, random);
  const conditions = startConditions(schedule, { ...stage, signal }, healthyMs);
  const injections: Promise<void>[] = [];
  const ended = new Set<number | undefined>();
  /**
   * Resolves when the next entry may follow this one. For a fault with `until: written`, that is as
   * soon as it is in effect.
   */
  const hasLetGo = (index: number): Promise<void> | undefined =>
    entries[index]?.until === 'written'
      ? Promise.race([injections[index], conditions.reached(index, 'in effect')])
      : injections[index];
  for (const [index, checked] of schedule.entries()) {
    const { when, event, target } = checked.injection;
    const earlier = [...injections];
    const waitWithJitter = async (plannedMs: number): Promise<void> => {
      const ms = plannedMs + (jitters[index] ?? 0);
      // Even a sleep of no time would let the first event pass.
      if (event !== undefined && ms <= 0) return;
      using _wait = beginWait(clock, `${entryName(checked.fault.kind, index)} is due`, ms);
      await clock.sleep(ms, signal);
    };
    const injectWhenDue = async (): Promise<void> => {
      if ('recoveredWithinMs' in when) {
        await Promise.all(earlier);
        if (!(await conditions.isRecovered(index, when.recoveredWithinMs))) return;
        await waitWithJitter(0);
      } else if ('afterPreviousMs' in when) {
        const early = when.withPrevious ? 'begun' : event && 'healing';
        await Promise.race([
          hasLetGo(index - 1),
          ...(early ? [conditions.reached(index - 1, early)] : []),
        ]);
        if (!conditions.hasPreviousSucceeded(index)) return;
        await waitWithJitter(when.afterPreviousMs);
      } else {
        await waitWithJitter(startedAt + when.atMs - clock.now());
      }
      for (const other of earlier.keys())
        if (awaitedWrite(entries, other) === index) await hasLetGo(other);
      const isWritten = (): boolean => ended.has(awaitedWrite(entries, index));
      const hasRunbook = target.order.order !== 'rolling' && isRunbookStep(entries[index + 1]);
      const { recorder, onHealing } = conditions;
      const untilHealed = (machines: readonly string[]): Promise<unknown> =>
        Promise.all(
          conditions
            .healingOn(machines)
            .map((other) => Promise.race([injections[other], conditions.reached(other, 'healed')])),
        );
      const hooks = { isWritten, onHealing, untilHealed };
      await injectDue(checked, index, { ...stage, ...hooks, hasRunbook, recorder, signal });
    };
    injections.push(
      injectWhenDue()
        .finally(() => ended.add(index))
        .catch((error: unknown) => {
          failure.abort(error);
          throw error;
        }),
    );
  }
  const results = await Promise.allSettled(injections);
  if (results.some(({ status }) => status === 'rejected')) throw failure.signal.reason;
  return conditions.waitedMs();
}

/**
 * Whether an entry is an operator's step that follows the previous entry. A command or a playbook
 * may need the service to listen, and a start script may sleep before it does.
 */
const isRunbookStep = (entry: Injection | undefined): boolean =>
  entry !== undefined &&
  'afterPreviousMs' in entry.when &&
  (['stop-service', 'start-service'].includes(entry.fault.kind) ||
    entry.fault.settings['offline'] === true);

/** Only a fault that hits all its targets at once reaches `healing`. */
type Milestone = 'begun' | 'in effect' | 'healing' | 'healed';

/** Decides whether an entry that depends on earlier ones may start, and records why it may not. */
interface StartConditions {
  /** Entries record their events here, which shows whether they succeeded. */
  readonly recorder: Recorder;
  isRecovered(index: number, withinMs: number): Promise<boolean>;
  hasPreviousSucceeded(index: number): boolean;
  reached(index: number, milestone: Milestone): Promise<void>;
  readonly onHealing: NonNullable<InjectAndHealOptions['onHealing']>;
  /** The positions of the entries whose healing on one of these machines has begun. */
  healingOn(machines: readonly string[]): readonly number[];
  /**
   * If the last entry is `apply`: how long the run has already waited for recovery without success.
   * It does not wait that long again.
   */
  waitedMs(): number;
}

function startConditions(
  schedule: readonly CheckedFault[],
  stage: Stage,
  healthyMs: number,
): StartConditions {
  const { recorder, timeline, progress } = stage;
  /** For each entry that failed or was skipped: the position of the first one in its chain. */
  const stoppedBy = new Map<number, number>();
  const milestones = new Map<string, PromiseWithResolvers<void>>();
  const milestone = (index: number, which: Milestone): PromiseWithResolvers<void> =>
    milestones.getOrInsertComputed(`${index} ${which}`, () => Promise.withResolvers());
  const healing = new Map<number, readonly string[]>();
  let failedRecovery: Health | undefined;
  let waitedMs = 0;
  return {
    waitedMs: () => waitedMs,
    reached: (index, which) => milestone(index, which).promise,
    onHealing: async (index, machines) => {
      healing.set(index, machines);
      milestone(index, 'healing').resolve();
      // The next entry must listen before the restart logs its first line.
      if (schedule[index + 1]?.injection.event) await stage.clock.sleep(0);
    },
    healingOn: (machines) =>
      [...healing].flatMap(([index, own]) =>
        own.some((name) => machines.includes(name)) ? index : [],
      ),
    recorder: {
      record: (event) => {
        recorder.record(event);
        if (event.type === 'injected') waitedMs = 0;
        if (event.type === 'injection') milestone(event.index, 'begun').resolve();
        if (event.type === 'injected') milestone(event.index, 'in effect').resolve();
        if (event.type === 'healed') milestone(event.index, 'healed').resolve();
        if (event.type === 'healed' && anyFailed(event.results))
          stoppedBy.set(event.index, event.index);
        if (event.type === 'steadiness' && event.missedEvent && event.index !== undefined)
          stoppedBy.set(event.index, event.index);
        if (event.type === 'injection' && event.machines.length === 0)
          stoppedBy.set(event.index, event.index);
      },
    },
    isRecovered: async (index, withinMs) => {
      const name = entryName(schedule[index]?.fault.kind ?? '', index);
      progress(`waiting for the cluster to recover before ${name}`);
      const isApplied = schedule[index - 1]?.fault.kind === 'apply';
      const recovery = isApplied ? awaitApplied : awaitHealthy;
      // If the cluster did not recover before one fault, later faults do not wait for it again.
      const health = failedRecovery ?? (await recovery(stage, { forMs: healthyMs, withinMs }));
      recorder.record({ t: timeline.now(), type: 'steadiness', index, ...health });
      if (health.steady) return true;
      if (isApplied && failedRecovery === undefined) waitedMs = withinMs;
      failedRecovery = health;
      stoppedBy.set(index, index);
      return false;
    },
    hasPreviousSucceeded: (index) => {
      const cause = stoppedBy.get(index - 1);
      if (cause === undefined) return true;
      stoppedBy.set(index, cause);
      recorder.record({
        t: timeline.now(),
        type: 'steadiness',
        index,
        steady: false,
        stoppedBy: cause,
        detail: `${entryName(schedule[cause]?.fault.kind ?? '', cause)} did not succeed`,
      });
      return false;
    },
  };
}

async function awaitApplied(stage: Stage, wait: HealthWaitOptions): Promise<Health> {
  const health = await awaitHealthy(stage, wait);
  if (!health.steady) return health;
  const problems = (await stage.awaitAsBefore?.(wait.withinMs)) ?? [];
  // The checks may have delayed clients.
  if (problems.length === 0) return awaitHealthy(stage, wait);
  return { steady: false, detail: problems.join('; ') };
}
