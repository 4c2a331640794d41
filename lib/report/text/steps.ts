import { shortLine } from '../../core/text/short-line.ts';
import type { History } from '../../history/events.ts';
import { describeConnections } from '../../history/load-changes.ts';
import { placeOfResult, type StepResult } from '../../history/step-result.ts';
import { describeRepeat } from '../../model/scenario/schedule.ts';
import { isStep } from '../../model/scenario/step.ts';
import { entriesOf, type FaultFacts } from '../facts/faults.ts';
import { ENTRIES_NAMED, lasted, whatWasDone } from './fault-sentence.ts';

const FAILED_OUTPUT_LINES = 8;
const COMMAND_LENGTH = 400;

/** A random schedule can have hundreds of faults. */
const FAULTS_LISTED = 30;

/** One line for each entry of the schedule, with the output of failed steps. Empty for a few faults, which the summary names. */
export function runbookLines(history: History): readonly string[] {
  const entries = entriesOf(history);
  const hasSteps = entries.some(({ fault }) => isStep(fault));
  const injected = entries.filter(({ from }) => from !== undefined);
  if (!hasSteps && injected.length <= ENTRIES_NAMED) return [];
  const start = Math.min(...entries.flatMap(({ from }) => from ?? []));
  const lines = entries.flatMap((entry) => [
    `${entry.number.padStart(3)}  ${timeOf(entry, start)}  ${describe(entry)}${describeRepeat(entry.repeat)}${restartsOf(entry)}`,
    ...entry.results.flatMap(({ connections: one }) =>
      one?.wanted ? `     ${printable(describeConnections(one))}` : [],
    ),
    ...entry.results.flatMap(failureLines).map((line) => `     ${line}`),
  ]);
  if (hasSteps) return ['Runbook:', ...lines];
  const more = lines.length - FAULTS_LISTED;
  return [
    'Faults:',
    ...lines.slice(0, FAULTS_LISTED),
    ...(more > 0 ? [`     ${more} more in the report`] : []),
  ];
}

/** The faults and steps that took effect, one clause each, with the numbers that the table uses. */
export function scheduleInBrief(history: History): readonly string[] {
  const entries = entriesOf(history);
  return entries
    .filter(({ from }) => from !== undefined)
    .map((entry) => {
      const what = isStep(entry.fault) ? describe(entry) : `${whatWasDone(entry)}${lasted(entry)}`;
      return entries.length === 1 ? what : `(${entry.number}) ${what}`;
    });
}

/** The output of the first step that failed and printed something. */
export function failedOutput({ events }: History): readonly string[] {
  const results = events.of('healed').flatMap((one) => one.results ?? []);
  const failed = results.find(({ failure, output }) => failure && output);
  return failed === undefined ? [] : outputLines(failed).map((line) => printable(line));
}

function timeOf({ from, to }: FaultFacts, start: number): string {
  const seconds = (ms: number): string => (ms / 1_000).toFixed(1).padStart(5);
  if (from === undefined) return 'not started'.padStart(16);
  return `${seconds(from - start)} to ${to === undefined ? '    ?' : seconds(to - start)} s`;
}

const describe = ({ fault, settings, extent }: FaultFacts): string =>
  `${fault} ${extent.links ?? extent.names.join(', ')}${detailOf(settings)}`;

const restartsOf = ({ results }: FaultFacts): string =>
  results.length > 0 && results.every(({ restarted }) => restarted?.length === 0)
    ? ' (no unit of the topology was restarted)'
    : '';

/** What a step runs or waits for, after a colon. A script file is named, and other text is put on one line, without its comments. */
export function detailOf(settings: FaultFacts['settings']): string {
  const detail =
    settings['script'] ??
    settings['command'] ??
    settings['until'] ??
    settings['file'] ??
    settings['arguments'];
  if (detail === undefined) return '';
  const lines = String(detail)
    .split('\n')
    .map((line) => line.trim());
  return `: ${printable(lines.filter((line) => /^[^#]/.test(line)).join(' ⏎ '), COMMAND_LENGTH)}`;
}

function failureLines(result: StepResult): readonly string[] {
  if (result.failure === undefined) return [];
  return [
    `failed on ${placeOfResult(result)}: ${printable(result.failure)}`,
    ...outputLines(result)
      .slice(-FAILED_OUTPUT_LINES)
      .map((line) => `| ${printable(line)}`),
  ];
}

export const outputLines = ({ output = '' }: StepResult): readonly string[] =>
  output.split('\n').filter((line) => line.trim() !== '');

/** A command's output must not control the terminal. */
const printable = (text: string, most?: number): string =>
  shortLine(text, most).replaceAll(/\p{Cc}/gu, ' ');
