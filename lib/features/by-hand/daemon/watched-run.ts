import { monotonicClock } from '../../../core/async/clock.ts';
import type { Progress } from '../../../core/async/progress.ts';
import type { Header } from '../../../core/history/format/header.ts';
import type { Recorder } from '../../../core/history/history.ts';
import { liveRun } from '../../../report/live/live-run.ts';
import type { LiveState, RunState } from '../../../report/live/state.ts';

/** The live state of a run, for `blackstart status`. */
export interface WatchedRun {
  readonly progress: Progress;
  readonly watch: (header: Header) => Recorder;
  /** Whether the run is in the phase that accepts manual faults and loads. */
  isRunning(): boolean;
  state(): LiveState;
}

/** Creates the live state of a run that has not started yet. */
export function watchedRun(name: string, title: string): WatchedRun {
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
