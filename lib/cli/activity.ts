import ora from 'ora';
import { type Progress, withDetail } from '../core/progress.ts';
import { ask, type Confirm } from './ask.ts';

/** Shows what is being done: one moving line on a terminal, one line an activity elsewhere. */
export interface Activity extends Disposable {
  readonly progress: Progress;
  /** A line that stays, also on a terminal. */
  readonly warn: (words: string) => void;
  /** Lines that are kept up to date below the moving one; absent without a terminal. */
  readonly board?: (lines: readonly string[]) => void;
  /** Undefined where there is no terminal to ask at. */
  readonly confirm: Confirm | undefined;
}

/** Begins to show activities on standard error, each with the seconds since it began. */
export function showActivity(): Activity {
  const { isTTY, columns } = process.stderr;
  return isTTY === true && columns > 0 ? movingLine() : plainLines();
}

/** One line for each activity, as they come, and none for how far it is. */
export function plainLines(): Activity {
  const stamp = stampsFromNow();
  let last = '';
  const progress = (activity: string) => {
    if (activity !== last) console.error(`${stamp()}  ${activity}`);
    last = activity;
  };
  return { progress, warn: progress, confirm: undefined, [Symbol.dispose]: () => undefined };
}

function movingLine(): Activity {
  const stamp = stampsFromNow();
  const spinner = ora({ stream: process.stderr, discardStdin: false }).start('starting');
  let current = 'starting';
  const draw = () => {
    spinner.text = `${stamp()}  ${current}`;
  };
  const timer = setInterval(draw, 200);
  const progress = (activity: string, detail?: string) => {
    current = withDetail(activity, detail);
    draw();
  };
  const askAtRest: Confirm = async (question, commands) => {
    spinner.stop();
    const agreed = await ask(question, commands);
    spinner.start();
    return agreed;
  };
  return {
    progress,
    warn: (words) => {
      spinner.stop();
      console.error(`${stamp()}  ${words}`);
      spinner.start();
    },
    board: (lines) => {
      // What does not fit the screen could not be drawn over.
      const fitting = lines.slice(-Math.max(1, process.stderr.rows - 4));
      spinner.suffixText = fitting.map((line) => `\n  ${line}`).join('');
    },
    confirm: process.stdin.isTTY === true ? askAtRest : undefined,
    [Symbol.dispose]: () => {
      clearInterval(timer);
      spinner.stop();
    },
  };
}

function stampsFromNow(): () => string {
  const startedAt = performance.now();
  return () => `${((performance.now() - startedAt) / 1_000).toFixed(1).padStart(6)} s`;
}
