import { unlessInterrupted } from '../../core/async/signals.ts';
import { describeError } from '../../core/text/describe-error.ts';
import type { Restart } from '../../history/format/run-events.ts';
import type { EventOf } from '../../history/history.ts';
import { startTimeline, type Timeline } from '../../history/timeline.ts';
import type { SeenRestart } from '../../model/scenario/platform.ts';
import { type Scenario, timingOf } from '../../model/scenario/scenario.ts';
import { scheduleDriver } from './chaos/run-schedule.ts';
import { chaos } from './chaos.ts';
import { enterPhase, type RunContext, type RunPhasesOptions } from './context.ts';
import { type FinalResults, final } from './final.ts';
import { type FormedCluster, form } from './form.ts';
import { withRenames } from './record-renames.ts';
import { settle } from './settle.ts';
import { steady } from './steady.ts';
import { withProduct } from './unreadable.ts';

/**
 * Runs the phases of a scenario, and records the events. On a harness failure or an abort, it undoes
 * everything, records the end, and rejects with the error or the signal's reason.
 */
export async function runPhases(scenario: Scenario, options: RunPhasesOptions): Promise<void> {
  const { platform, faults } = options;
  const { clock } = platform;
  const timeline = startTimeline(clock);
  const renames = options.recordsRenames ? withRenames(options.recorder, timeline) : undefined;
  const recorder = renames ?? options.recorder;
  platform.vitals();
  const seen: { restarts?: Restart[] } = {};
  const onRestart = ({ exitedAt, ...restart }: SeenRestart): void => {
    seen.restarts ??= [];
    seen.restarts.push({ ...restart, exitedMs: timeline.at(exitedAt), startedMs: timeline.now() });
  };
  try {
    const driver = options.driver ?? scheduleDriver(scenario, faults);
    const timing = timingOf(scenario);
    const results = await phases({
      ...options,
      scenario,
      timing,
      clock,
      timeline,
      driver,
      recorder,
      onRestart,
      onFile: renames?.onFile,
      signal: AbortSignal.any([options.signal ?? [], platform.failed ?? []].flat()),
    });
    platform.failed?.throwIfAborted();
    recorder.record({ t: timeline.now(), type: 'end', outcome: 'complete', ...results, ...seen });
  } catch (thrown) {
    const failure = await diagnose(thrown, timeline, options);
    recorder.record({ t: timeline.now(), type: 'end', ...failure, ...seen });
    throw thrown;
  }
}

async function phases(context: RunContext): Promise<FinalResults> {
  await using formed = await form(context);
  if (formed === undefined) return {};
  return await phasesUnderLoad(context, formed).catch(async (error: unknown) => {
    throw await withProduct(error, formed.systems, context);
  });
}

async function phasesUnderLoad(context: RunContext, formed: FormedCluster): Promise<FinalResults> {
  await using load = await steady(context, formed);
  // Without a fault, there is nothing to heal and no data loss to check.
  if (!load.isReadyForFaults) return {};
  const faultTimes = await chaos(context, formed, load);
  await heal(context, formed);
  const recovery = await settle(context, formed, load, faultTimes);
  return await final(context, formed, load, recovery);
}

async function diagnose(
  thrown: unknown,
  timeline: Timeline,
  { platform, recorder, signal, folder }: RunPhasesOptions,
): Promise<Pick<EventOf<'end'>, 'outcome' | 'error'>> {
  const cause = await unlessInterrupted(thrown, signal);
  const outcome = signal?.aborted === true ? 'interrupted' : 'error';
  const platformFailure = outcome === 'error' ? await platform.diagnose() : undefined;
  const error = describeError(
    platformFailure ?? (outcome === 'error' ? platform.failed?.reason : undefined) ?? cause,
    folder,
  );
  if (outcome === 'error') {
    // Sampling starts with the load, so only this sample can show that the host was too slow for
    // the cluster to form.
    const vitals = platform.vitals();
    recorder.record({ t: timeline.now(), type: 'harness', latenessMaxMs: 0, ...vitals });
  }
  return { outcome, error };
}

/** The phase `heal`: ends the faults that are still active, the latest first. */
async function heal(context: RunContext, { undo }: FormedCluster): Promise<void> {
  enterPhase(context, 'heal', 'healing the remaining faults');
  await undo.unwind();
}
