import { existsSync } from 'node:fs';
import { monotonicClock } from '../../../core/async/clock.ts';
import type { Progress } from '../../../core/async/progress.ts';
import { HarnessError, UsageError } from '../../../core/errors/errors.ts';
import { describeError } from '../../../core/text/describe-error.ts';
import { faultsAndSteps } from '../../../faults/index.ts';
import type { Header } from '../../../history/format/header.ts';
import type { Recorder } from '../../../history/history.ts';
import type { Environment } from '../../../platforms/docker/api/endpoint.ts';
import { thisProcess } from '../../../platforms/docker/api/owner.ts';
import { liveRun } from '../../../report/live/live-run.ts';
import type { LiveState, RunState } from '../../../report/live/state.ts';
import { prepareRun } from '../../../run/prepare-run.ts';
import { type RecordedRun, recordRun, type StartingRun } from '../../../run/record-run.ts';
import { type RunResult, reportRun } from '../../../run/report-run.ts';
import {
  type ClusterSpec,
  type Ended,
  readCluster,
  removeClusterState,
  socketIn,
  writeDaemon,
  writeEnded,
} from '../clusters.ts';
import { type ManualControl, manualControl } from '../manual-control.ts';
import { sessionOf } from '../session-of.ts';
import { handleRequest, serveRequests } from './server.ts';

export interface DaemonOptions {
  readonly env: Environment;
  readonly progress: Progress;
  /** Ends the run, undoes everything and writes a report. */
  readonly interruption: AbortSignal;
}

/**
 * The daemon's main function. It starts the cluster requested in a state folder, serves requests,
 * and returns when the cluster is down and its report is written.
 *
 * As in a normal run, one process owns the clock, the load and the faults. Separate commands would
 * have to synchronise their clocks.
 */
export async function runDaemon(place: string, options: DaemonOptions): Promise<void> {
  const spec = readCluster(place)?.spec;
  if (spec === undefined) {
    throw new UsageError(`${place}: expected the state folder of a cluster, found none`, {
      hint: 'blackstart up galera starts a cluster and its daemon.',
    });
  }
  writeDaemon(place, { owner: thisProcess() });
  // A command that is waiting when the run ends gets the result. Otherwise it is stored for later.
  const kept = startSession(spec, place, options);
  {
    await using _ = await serveRequests(socketIn(place), kept.answer);
    await kept.over;
  }
  if (kept.wasReported() || options.interruption.aborted) removeClusterState(place);
  else writeEnded(place, await kept.ending);
}

interface RunningSession {
  readonly answer: Parameters<typeof serveRequests>[1];
  /** Settles when the run has ended. Never rejects. */
  readonly over: Promise<unknown>;
  /** Why the run ended, as a message. */
  readonly ending: Promise<Ended>;
  /** Whether a command has received that message. */
  wasReported(): boolean;
}

function startSession(
  spec: ClusterSpec,
  place: string,
  { env, progress, interruption }: DaemonOptions,
): RunningSession {
  const session = sessionOf(spec);
  const { offer, refusal, replay } = session;
  const scenario = session.scenario();
  const watched = watchedRun(spec.name, scenario.title);
  const cancellation = new AbortController();
  const listeners = new Set<Progress>([progress, watched.progress]);
  const opened = Promise.withResolvers<ManualControl>();
  let control: ManualControl | undefined;
  let folder = '';
  let isReported = false;

  const driver = ({ run, folder: made, lacking }: StartingRun) => {
    folder = made;
    writeDaemon(place, { owner: thisProcess(), run, folder });
    session.store?.(folder);
    control = manualControl({
      topology: scenario.topology,
      faults: faultsAndSteps,
      withheld: session.withheld(lacking),
      refusal,
    });
    opened.resolve(control);
    return control.driver;
  };
  const [workloads, idle] =
    spec.load === 'none' ? [[], scenario.workloads] : [scenario.workloads, []];
  const broadcast: Progress = (text) => {
    for (const listener of listeners) listener(text);
  };
  const run = async (): Promise<Ending & RecordedRun> => {
    const common = {
      env,
      progress: broadcast,
      signal: AbortSignal.any([interruption, cancellation.signal]),
    };
    const { config, profile, seed, reports, continues } = spec;
    const prepared = await prepareRun(
      { ...scenario, workloads },
      { ...common, config, profile, offer, continues },
    );
    const recorded = await recordRun(prepared, {
      ...common,
      seed,
      reports,
      watch: watched.watch,
      driver,
      idle,
      replay,
    });
    return endOf(await reportRun(recorded, common), recorded);
  };
  const running = run();
  const ending: Promise<Ending> = running.catch((error: unknown) => describeError(error));

  const stand = async () => {
    const standing = opened.promise.then((one) => one.running());
    const failed = ending.then(({ code, message, hint }) => {
      throw new HarnessError(code, message, { hint });
    });
    return Promise.race([standing, failed]).catch((error: unknown) => {
      isReported = true;
      throw error;
    });
  };
  const down = async () => {
    if (watched.isRunning()) control?.end();
    else cancellation.abort(cancelledError(spec.name));
    await ending;
    isReported = true;
    const { folder, unwritten } = await running;
    return { folder, unwritten };
  };
  return {
    answer: async (order, onProgress) => {
      listeners.add(onProgress);
      try {
        switch (order.order) {
          case 'stand':
            return await stand();
          case 'status':
            return { folder, live: watched.state() };
          case 'down':
            return await down();
          default:
            return await handleRequest(
              order,
              control ?? notYet(spec.name, watched),
              scenario.topology,
            );
        }
      } finally {
        listeners.delete(onProgress);
      }
    },
    over: ending,
    ending,
    wasReported: () => isReported,
  };
}

function notYet(name: string, watched: WatchedRun): never {
  throw new UsageError(`${name} is not ready yet: ${watched.state().activity}`, {
    hint: `blackstart status --name ${name} shows its progress.`,
  });
}

const cancelledError = (name: string): HarnessError =>
  new HarnessError('INTERRUPTED', `${name} was taken down before it was ready`, {
    hint: 'Start it again; nothing was left behind.',
  });

interface Ending extends Ended {
  readonly code: string;
}

function endOf(
  { report, files, writeError }: RunResult,
  recorded: RecordedRun,
): Ending & RecordedRun {
  const error = report.history.events.of('end').at(-1)?.error;
  const page = existsSync(files.html) ? ` Its report: ${files.html}.` : '';
  return {
    folder: recorded.folder,
    unwritten: recorded.unwritten ?? (writeError && { error: describeError(writeError), rest: '' }),
    code: error?.code ?? 'ENDED',
    message: error?.message ?? 'it was taken down',
    hint: `${error?.hint ?? ''}${page}`.trim(),
  };
}

/** The live state of a run, for `blackstart status`. */
interface WatchedRun {
  readonly progress: Progress;
  readonly watch: (header: Header) => Recorder;
  /** Whether the run is in the phase that accepts manual faults and loads. */
  isRunning(): boolean;
  state(): LiveState;
}

/** Creates the live state of a run that has not started yet. */
function watchedRun(name: string, title: string): WatchedRun {
  const { now } = monotonicClock;
  const startedAt = now();
  let activity = 'starting';
  let runAt: (() => RunState) | undefined;
  const isRunning = (): boolean =>
    runAt?.().phases.some(({ phase, stage }) => phase === 'chaos' && stage === 'under way') ===
    true;
  return {
    progress: (text) => {
      activity = text;
    },
    watch: (header) => {
      const run = liveRun(header);
      let origin = Number.POSITIVE_INFINITY;
      runAt = () => run.at(Math.max(0, now() - origin));
      return {
        record: (event) => {
          // Events are never recorded early, so the least delayed one best estimates the run's
          // start.
          origin = Math.min(origin, now() - event.t);
          run.record(event);
        },
      };
    },
    isRunning,
    state: () => ({
      scenario: name,
      title,
      activity: isRunning() ? 'running' : activity,
      place: { scenario: 1, scenarios: 1, trial: 1, trials: 1 },
      forMs: now() - startedAt,
      notice: undefined,
      run: runAt?.(),
    }),
  };
}
