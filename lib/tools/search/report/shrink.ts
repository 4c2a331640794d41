import { sum } from '../../../core/lists.ts';
import { formatMs } from '../../../core/text/duration.ts';
import { plural } from '../../../core/text/wording.ts';
import type { Injection } from '../../../model/scenario/schedule.ts';
import { symbols } from '../../../report/text/format.ts';
import { describeFault } from '../moves.ts';
import type { Repeats } from '../repeats.ts';
import type { Shrunk, Step } from '../shrink.ts';

/** A shrink's parameters and results. */
export interface ShrinkReport extends Shrunk {
  readonly repeats: Repeats;
  readonly seed: number;
  /** The original schedule. */
  readonly before: readonly Injection[];
  /**
   * The file of the smallest scenario. Undefined if there is none, or it cannot be written as a
   * file.
   */
  readonly file: string | undefined;
  /** The command that runs it. */
  readonly replay: string;
  readonly folder: string;
}

/** A shrink as text. */
export function shrinkReport(report: ShrinkReport): string {
  const { outcome, scenario, before, repeats, runs, file, replay, folder, violation } = report;
  const judged = `a scenario counts as failing if it fails in ${repeats.needed} of ${repeats.runs} runs`;
  if (outcome === 'not-shown') {
    return [
      `${symbols.unknown} unknown: ${scenario.name} did not fail again in ${plural(runs, 'run')}`,
      `  ${judged}`,
      '  next:   allow more runs with --repeat 1/5; blackstart replay lists what cannot be repeated exactly',
    ].join('\n');
  }
  const { schedule } = scenario;
  return [
    `${symbols.fail} ${violation?.measures.join(', ')}: ${violation?.because}`,
    `${plural(before.length, 'fault')} lasting ${formatMs(lasting(before))} -> ${plural(schedule.length, 'fault')} lasting ${formatMs(lasting(schedule))}, in ${plural(runs, 'run')}`,
    ...schedule.map((injection, index) => `  ${index + 1}  ${describeFault(injection)}`),
    `  ${judged}`,
    ...(file === undefined ? [] : [`  saved:  ${file}`]),
    `  repeat: ${replay}`,
    `  files:  ${folder}`,
  ].join('\n');
}

/** The line that is printed for each candidate. */
export const stepLine = ({ what, shown, runs, enough }: Step): string =>
  `${enough === 'yes' ? 'still fails' : 'does not fail'} ${what} (${shown} of ${plural(runs, 'run')})`;

const lasting = (schedule: readonly Injection[]): number =>
  sum(schedule, ({ fault }) => fault.lastsMs);

/** A shrink as JSON; docs/reference/formats.md lists its fields. */
export const shrinkJson = (report: ShrinkReport): object => {
  const { outcome, violation, repeats, seed, runs, steps, before, file, replay, folder } = report;
  return {
    format: 'blackstart-shrink',
    version: 1,
    outcome,
    scenario: report.scenario.name,
    seed,
    repeats,
    runs,
    violation: violation ?? null,
    before: before.map(describeFault),
    after: report.scenario.schedule.map(describeFault),
    file: file ?? null,
    replay,
    folder,
    steps,
  };
};
