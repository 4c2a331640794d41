import restoreCursor from 'restore-cursor';
import type { Clock } from '../../core/async/clock.ts';
import { type Progress, withDetail } from '../../core/async/progress.ts';
import { currentWait } from '../../core/async/waits.ts';
import type { Header } from '../../core/history/format/header.ts';
import type { Recorder } from '../../core/history/history.ts';
import { liveRun } from '../../report/live/live-run.ts';
import { render } from '../../report/live/render.ts';
import type { LiveState, Place, RunState } from '../../report/live/state.ts';
import { painter } from './painter.ts';
import type { Screen } from './screen.ts';

/** Five frames a second: enough for a reader, and little work for the thread that measures. */
const EVERY_MS = 200;

export interface LiveViewOptions {
  readonly screen: Screen;
  readonly clock: Clock;
  readonly colour: 'yes' | 'no';
  readonly scenario: string;
  readonly title: string;
  readonly place: Place;
}

/** A live display of a trial. It is shown until it is disposed of. */
export interface LiveView extends AsyncDisposable {
  readonly progress: Progress;
  /** Shows an important notice. */
  readonly note: (text: string) => void;
  readonly watch: (header: Header) => Recorder;
  /** Clears the display while `act` runs, for example for a prompt. */
  aside<T>(act: () => Promise<T>): Promise<T>;
}

/** Starts the display. It shows the set-up first, and the run as soon as `watch` is called. */
export function liveView(options: LiveViewOptions): LiveView {
  const { screen, clock, colour, scenario, title, place } = options;
  const startedAt = clock.now();
  const paper = painter(screen);
  let activity = 'starting';
  let notice: string | undefined;
  let runAt: ((now: number) => RunState) | undefined;
  let cancel: (() => void) | undefined;

  const stateNow = (): LiveState => {
    const now = clock.now();
    const run = runAt?.(now);
    return {
      scenario,
      title,
      place,
      activity,
      wait: currentWait(clock),
      notice,
      forMs: now - startedAt,
      run,
    };
  };
  const draw = (): void => {
    // Skip this frame if the terminal has not accepted the previous one yet.
    if (screen.isIdle()) {
      const { columns, rows } = screen;
      // Stay one column short: a full-width line would leave the cursor one row too high.
      paper.paint(render(stateNow(), { columns: columns - 1, rows: rows - 1, colour }));
    }
    cancel = clock.alarm(EVERY_MS, draw);
  };
  const rest = async (): Promise<void> => {
    if (cancel === undefined) return;
    cancel();
    cancel = undefined;
    paper.clear();
    await screen.flushed();
  };
  restoreCursor();
  draw();
  return {
    progress: (text, detail) => {
      activity = withDetail(text, detail);
    },
    note: (text) => {
      notice = text;
    },
    watch: (header) => {
      const run = liveRun(header);
      let origin = Number.POSITIVE_INFINITY;
      runAt = (now) => run.at(Math.max(0, now - origin));
      return {
        record: (event) => {
          // Events are never recorded early, so the least delayed one best estimates the run's
          // start.
          origin = Math.min(origin, clock.now() - event.t);
          run.record(event);
          if (event.type === 'end') activity = 'evaluating the history and writing the reports';
        },
      };
    },
    aside: async (act) => {
      await rest();
      try {
        return await act();
      } finally {
        draw();
      }
    },
    [Symbol.asyncDispose]: rest,
  };
}
