import { type RunnerTestFile, TestRunner } from 'vitest';
import { askDesk, type Turn } from './ask-desk.ts';
import type { Turns } from './turns.ts';

/** Tests that touch what they started and nothing else. */
const BESIDE_OTHERS =
  /\/lib\/(systems\/|cli\/installed|engine\/data-folders|gate\/|harness\/compose)/;
/** Tests that kill runs, and look at what of them is left: two would find each other's. */
const BESIDE_NO_OTHER_SUCH = /\/lib\/(cli\/(killed|remains)|by-hand\/)/;
/** Tests that take minutes. */
const LONG = /\/(installed|keystone|compose)\.docker/;
/** Tests that compare times. */
const TIMED = /\/lib\/gate\/mutations\//;

/** Runs files whose tests share a cluster: those that may, beside others where there is room. All of them run. */
// biome-ignore lint/style/noDefaultExport: where vitest looks for a runner
export default class FileRunner extends TestRunner {
  #turn: Turn | undefined;

  async onBeforeRunFiles(files: readonly RunnerTestFile[]): Promise<void> {
    const turns: Turns = this.injectValue('turns');
    const paths = files.map(({ filepath }) => filepath);
    const kills = paths.some((path) => BESIDE_NO_OTHER_SUCH.test(path));
    const alone = !kills && paths.some((path) => !BESIDE_OTHERS.test(path));
    const isLong = paths.some((path) => LONG.test(path));
    const isTimed = alone || paths.some((path) => TIMED.test(path));
    this.#turn = await askDesk(turns.desk, {
      name: files.map((file) => file.name).join(', '),
      // What takes long, or can't run beside everything, must not be left to run by itself.
      rank: [kills, isLong, !isTimed, !alone, true].indexOf(true),
      expectedMs: 0,
      alone,
      demand: isTimed ? 'heavy' : 'untimed',
      ...(kills && { apartFrom: 'tests that look at what is left' }),
    });
  }

  override onAfterRunFiles(files: RunnerTestFile[]): void {
    this.#turn?.[Symbol.dispose]();
    super.onAfterRunFiles(files);
  }
}
