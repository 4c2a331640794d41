import { allAfterSettled } from '../../../core/async/all-after-settled.ts';
import { HarnessError } from '../../../core/errors/errors.ts';
import { HARNESS_LOG_SERVICE } from '../../../history/harness-log.ts';
import type { HistoryEvent } from '../../../history/history.ts';
import { placeOfResult, type StepResult } from '../../../history/step-result.ts';
import type { EventWatcher } from '../../../model/scenario/event-watcher.ts';
import type { Candidates } from '../../../model/scenario/target.ts';
import { describeTarget } from '../../../model/scenario/target.ts';
import type { PlacedSystem } from '../load/loads.ts';
import { startObserver } from '../observer.ts';
import type { CheckedFault } from './check-schedule.ts';
import type { InjectAndHealOptions } from './inject-and-heal.ts';
import { injectInOrder, resolveTargetNow } from './inject-in-order.ts';

export interface RunSetupOptions extends Omit<InjectAndHealOptions, 'observations'> {
  readonly events: EventWatcher;
  readonly systems: readonly PlacedSystem[];
}

const POLL_EVERY_MS = 100;
const QUOTED_LINES = 5;

/**
 * Runs the setup steps in turn, and resolves to the results of each. They are no part of the
 * schedule, so no measure sees them.
 *
 * @throws HarnessError if a step fails, because the run would not test the intended cluster
 */
export async function runSetup(
  steps: readonly CheckedFault[],
  options: RunSetupOptions,
): Promise<readonly (readonly StepResult[])[]> {
  if (steps.length === 0) return [];
  await using cleanUp = new AsyncDisposableStack();
  const observations = await observe(options, cleanUp);
  const all: StepResult[][] = [];
  for (const [index, checked] of steps.entries()) {
    const results: StepResult[] = [];
    const record = (event: HistoryEvent): void => {
      if (event.type === 'healed') results.push(...(event.results ?? []));
    };
    const own = { ...options, observations, recorder: { record } };
    await injectInOrder(checked, index, resolveTargetNow(checked.injection.target, own), own);
    assertSucceeded(results, `setup step ${index + 1} (${checked.fault.kind})`, checked, options);
    all.push(results);
  }
  return all;
}

/** Polls the machines without recording it, so that a step can target a role. */
async function observe(
  { systems, clock, timeline, cluster, roster, events, signal }: RunSetupOptions,
  cleanUp: AsyncDisposableStack,
): Promise<() => Candidates['observations']> {
  const watching = {
    clock,
    timeline,
    roster,
    events,
    everyMs: POLL_EVERY_MS,
    allMachines: cluster.machines,
  };
  const observers = systems.map((placed) =>
    cleanUp.use(startObserver({ ...watching, ...placed, recorder: { record: () => undefined } })),
  );
  await allAfterSettled(
    observers.map(async ({ detail }) => {
      // Every poll has a timeout of its own.
      while (detail() === undefined) await clock.sleep(POLL_EVERY_MS / 10, signal);
    }),
  );
  return () => new Map(observers.map(({ system, latest }) => [system, latest]));
}

function assertSucceeded(
  results: readonly StepResult[],
  name: string,
  { injection }: CheckedFault,
  { recorder, timeline }: RunSetupOptions,
): void {
  const hint = 'Correct the step in `setup`. The history has its output.';
  if (results.length === 0) {
    const message = `${name}: expected a machine for ${describeTarget(injection.target)}, found none`;
    throw new HarnessError('SETUP', message, { hint });
  }
  const failed = results.find(({ failure }) => failure !== undefined);
  if (failed === undefined) return;
  const lines = (failed.output ?? '').split('\n').filter((line) => line.trim() !== '');
  const where = { machine: failed.machine, service: HARNESS_LOG_SERVICE };
  for (const line of lines) recorder.record({ t: timeline.now(), type: 'log', ...where, line });
  const quoted = lines.slice(-QUOTED_LINES).map((line) => `\n    ${line}`);
  const message = `${name} on ${placeOfResult(failed)}: ${failed.failure}${quoted.join('')}`;
  throw new HarnessError('SETUP', message, { hint });
}
