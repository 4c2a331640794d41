import ora from 'ora';
import { monotonicClock } from '../../core/async/clock.ts';
import { type Progress, withDetail } from '../../core/async/progress.ts';
import { withWaits } from '../../core/async/waits.ts';
import { printable } from '../../core/text/printable.ts';
import type { Confirm } from '../../platforms/docker/setup/ensure-docker.ts';
import { type Interruption, onInterruption } from '../interruption.ts';
import { plainLines, stampsFromNow } from './plain-lines.ts';
import { ask } from './prompt.ts';

/** Shows progress: a spinner line on a terminal, otherwise one line for each activity. */
export interface Activity extends Disposable {
  readonly progress: Progress;
  /** Prints a permanent line, also on a terminal. */
  readonly warn: (text: string) => void;
  /** Updates the lines below the spinner. Absent without a terminal. */
  readonly board?: (lines: readonly string[]) => void;
  /** Undefined if there is no terminal to prompt on. */
  readonly confirm: Confirm | undefined;
}

/** Starts showing activities on standard error, with the seconds elapsed since this call. */
export function showActivity(): Activity {
  const { isTTY, columns } = process.stderr;
  return isTTY === true && columns > 0 ? spinnerLine() : { ...plainLines(), confirm: undefined };
}

/** Like `showActivity`, for work that cleans up after Ctrl-C. */
export function showInterruptible(): Activity & Interruption {
  const stack = new DisposableStack();
  const { signal } = stack.use(onInterruption());
  return { ...stack.use(showActivity()), signal, [Symbol.dispose]: () => stack.dispose() };
}

function spinnerLine(): Activity {
  const stamp = stampsFromNow();
  const spinner = ora({ stream: process.stderr, discardStdin: false }).start('starting');
  let current = 'starting';
  const draw = () => {
    spinner.text = `${stamp()}  ${printable(current)}`;
  };
  const timer = setInterval(draw, 200);
  const repeated = withWaits(monotonicClock, (activity, detail) => {
    current = withDetail(activity, detail);
    draw();
  });
  const askWithoutSpinner: Confirm = async (question, commands) => {
    spinner.stop();
    const agreed = await ask(question, commands);
    spinner.start();
    return agreed;
  };
  return {
    progress: repeated.progress,
    warn: (text) => {
      spinner.stop();
      console.error(`${stamp()}  ${text}`);
      spinner.start();
    },
    board: (lines) => {
      // Lines that do not fit on the screen could not be redrawn.
      const fitting = lines.slice(-Math.max(1, process.stderr.rows - 4));
      spinner.suffixText = fitting.map((line) => `\n  ${printable(line)}`).join('');
    },
    confirm: process.stdin.isTTY === true ? askWithoutSpinner : undefined,
    [Symbol.dispose]: () => {
      repeated[Symbol.dispose]();
      clearInterval(timer);
      spinner.stop();
    },
  };
}
