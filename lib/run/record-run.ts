import { rm } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { productNamed } from '../clusters/built-in/index.ts';
import { checkedOutIn } from '../clusters/project/git.ts';
import { awaitedTimers } from '../configuration/predict/periodic-timers.ts';
import { predictRecoveries } from '../configuration/predict/predict-recoveries.ts';
import type { Progress } from '../core/async/progress.ts';
import { HarnessError, UsageError } from '../core/errors/errors.ts';
import { makeFolder } from '../core/errors/write-errors.ts';
import { describeError, type ErrorDescription } from '../core/text/describe-error.ts';
import { faultsAndSteps } from '../faults/index.ts';
import type { Header } from '../history/format/header.ts';
import type { Recorder } from '../history/history.ts';
import type { Capability } from '../model/cluster/capability.ts';
import { platformPlanOf } from '../model/scenario/topology.ts';
import { whyNotPredicted } from '../model/scenario/versioned.ts';
import type { Workload } from '../model/scenario/workload.ts';
import type { Environment } from '../platforms/docker/api/endpoint.ts';
import { deploymentOf } from '../platforms/index.ts';
import { headerOf } from '../scenario/header.ts';
import { probesFor } from '../workloads/probes.ts';
import type { ChaosDriver } from './phases/driver.ts';
import { runPhases } from './phases/run-phases.ts';
import { lackOfSpace } from './preflight/run-size.ts';
import type { PreparedRun } from './prepare-run.ts';
import { configurationOf } from './recording/configuration.ts';
import { createHistoryFile } from './recording/history-file.ts';
import { journalFolder, openJournal } from './recording/journal-file.ts';
import { withLogFiles } from './recording/log-files.ts';
import { addSecretsOf } from './recording/scenario-secrets.ts';
import { setupVersions } from './recording/setup-versions.ts';
import { watchSettings } from './recording/watch-settings.ts';
import { newRunId, newSeed } from './run-id.ts';
import { savedScenarioPath, saveScenario } from './selection/save.ts';
import { versionFlags } from './selection/with-versions.ts';

export interface RecordOptions {
  /** Determines every random choice of the run. By default, a new seed. */
  readonly seed?: number | undefined;
  /** The folder that the scenario came from, for the replay command. */
  readonly suites?: string | undefined;
  /** `yes` leaves the machines running until `blackstart clean`. */
  readonly keep?: 'yes' | 'no';
  /** The parent folder of the run's folder. */
  readonly reports?: string;
  readonly env?: Environment;
  readonly progress?: Progress;
  /** Follows the run live. It gets the header, and returns a recorder that gets each event. */
  readonly watch?: ((header: Header) => Recorder) | undefined;
  readonly signal?: AbortSignal | undefined;
  /** Creates the driver that injects the faults in place of the schedule. */
  readonly driver?: ((run: StartingRun) => ChaosDriver) | undefined;
  /** Workloads that are prepared, but start only on request. */
  readonly idle?: readonly Workload[] | undefined;
  /**
   * Builds the replay command from the run's folder, if running the scenario would not repeat the
   * run.
   */
  readonly replay?: ((folder: string) => string) | undefined;
}

/** A run that is about to start. */
export interface StartingRun {
  readonly run: string;
  readonly folder: string;
  /** The capabilities that this host lacks, with the reasons. */
  readonly lacking: ReadonlyMap<Capability, string>;
}

/** A run that has ended. It is plain data, so that another process can report it. */
export interface RecordedRun {
  readonly folder: string;
  /** Set if a write to its history or its logs has failed. */
  readonly unwritten?: Unwritten | undefined;
}

export interface Unwritten {
  readonly error: Omit<ErrorDescription, 'stack'>;
  /** The last events, which history.jsonl lacks. */
  readonly rest: string;
}

/**
 * Executes a run and records it in a new folder. Failures are recorded. It rejects only for a usage error, or if the
 * run's files cannot be created or would not fit, and then leaves no folder.
 */
export async function recordRun(
  prepared: PreparedRun,
  { seed = newSeed(), reports = 'reports', ...options }: RecordOptions = {},
): Promise<RecordedRun> {
  const now = new Date();
  const run = newRunId(now);
  const folder = resolve(reports, `${run}-${prepared.scenario.name}`);
  const refusal = lackOfSpace(prepared.scenario, reports);
  if (refusal !== undefined) throw refusal;
  makeFolder(folder);
  try {
    addSecretsOf(prepared.scenario);
    saveScenario(savedScenarioPath(folder), prepared.wanted, [
      `The scenario of run ${run}, as it was requested.`,
    ]);
    const header = headerFor(prepared, { ...options, run, folder, seed, now });
    return { folder, unwritten: await recordInto(folder, prepared, { ...options, header }) };
  } catch (error) {
    if (error instanceof HarnessError)
      await rm(folder, { recursive: true }).catch(() => 'it has become read-only');
    throw error;
  }
}

function headerFor(
  prepared: PreparedRun,
  {
    run,
    folder,
    seed,
    now,
    suites,
    replay,
  }: RecordOptions & Omit<StartingRun, 'lacking'> & { readonly seed: number; readonly now: Date },
): Header {
  const { scenario, config, profile } = prepared;
  const { configuration, ownSettings } = configurationOf(scenario.topology);
  return headerOf(scenario, {
    run,
    seed,
    configuration,
    ownSettings,
    suites,
    config,
    profile,
    versions: versionsOf(prepared),
    commit: checkedOutIn(deploymentOf(scenario.topology)?.plan.folder ?? '.'),
    predicted: predictRecoveries(scenario),
    replay: replay?.(folder),
    moreFlags: [...versionFlags(prepared.versions), ...(prepared.continues ? ['--continue'] : [])],
    startedAt: now.getTime(),
  });
}

/**
 * Executes a run with its files open. A failed write stops the run, unless it has reached its last phase: what is
 * left of that fits into memory, and the run keeps its verdict.
 */
async function recordInto(
  folder: string,
  prepared: PreparedRun,
  { header, ...options }: RecordOptions & { readonly header: Header },
): Promise<Unwritten | undefined> {
  const stop = new AbortController();
  let failure: HarnessError | undefined;
  let isFinal = false;
  const onFailure = (error: HarnessError): void => {
    failure ??= error;
    if (!isFinal) stop.abort(error);
  };
  const history = createHistoryFile(join(folder, 'history.jsonl'), header, onFailure);
  {
    await using file = history;
    await using kept = withLogFiles(file, folder, prepared.scenario.topology, onFailure);
    stop.signal.throwIfAborted();
    const recorder = teeRecorder(kept, options.watch?.(header), {
      record: (event) => {
        isFinal ||= event.type === 'phase' && event.phase === 'final';
      },
    });
    const { run, seed } = header;
    await execute(prepared, { ...options, run, seed, folder, recorder, failed: stop.signal });
  }
  return failure && { error: describeError(failure), rest: history.rest() };
}

interface Execution extends RecordOptions, Omit<StartingRun, 'lacking'> {
  readonly seed: number;
  readonly recorder: Recorder;
  /** Ends the run with the verdict `error`. */
  readonly failed: AbortSignal;
}

async function execute(
  { scenario, platform, needs, offered, skipped, medium, recordsRenames }: PreparedRun,
  {
    run,
    folder,
    seed,
    recorder,
    failed,
    keep = 'no',
    env = process.env,
    progress = () => undefined,
    signal,
    driver,
    idle,
  }: Execution,
): Promise<void> {
  if (platform === undefined)
    return recorder.record({ t: 0, type: 'end', outcome: 'skipped', error: skipped });
  const { name } = platformPlanOf(scenario.topology);
  const lasting = platform.lasting && { platform: name, record: platform.lasting };
  await using journal = await openJournal(journalFolder(env), run, lasting);
  const subnet = env['BLACKSTART_SUBNET'];
  const { lacking, degrader } = offered;
  const settings = watchSettings(scenario);
  const opened = platform.open({ journal, keep, subnet, degrader, diskStore: medium });
  await runPhases(scenario, {
    run,
    folder,
    seed,
    faults: faultsAndSteps,
    recorder: teeRecorder(recorder, settings),
    progress,
    signal,
    idle,
    recordsRenames,
    probes: probesFor(scenario),
    platform: { ...opened, failed: AbortSignal.any([opened.failed ?? [], failed].flat()) },
    needs: new Set([...needs].filter((need) => !lacking.has(need))),
    driver: driver?.({ run, folder, lacking }),
    askSettings: settings.ask,
    timers: awaitedTimers(scenario),
    paths: scenario.topology.systems.flatMap(({ name }) =>
      whyNotPredicted(scenario.topology, name) === undefined
        ? (productNamed(name)?.recovery?.paths ?? [])
        : [],
    ),
  }).catch((error: unknown) => {
    // Failures are recorded and appear in the report. A usage error does not count as a run.
    if (error instanceof UsageError) throw error;
  });
}

/**
 * Records each event before the watchers get it, so that an error in a watcher cannot lose the
 * event.
 */
const teeRecorder = (kept: Recorder, ...watchers: readonly (Recorder | undefined)[]): Recorder => ({
  record: (event) => {
    kept.record(event);
    for (const watcher of watchers) watcher?.record(event);
  },
});

/** The `versions` of a run's header. They are known before it starts. */
export const versionsOf = ({ scenario, ready, platform }: PreparedRun): Header['versions'] => ({
  ...setupVersions(scenario),
  ...ready.versions,
  ...configurationOf(scenario.topology).versions,
  ...platform?.versions,
});
