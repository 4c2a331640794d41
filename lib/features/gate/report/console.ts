import { styleText } from 'node:util';
import Table from 'cli-table3';
import { differenceLine } from '../../../configuration/changes/difference.ts';
import { formatMs } from '../../../core/text/duration.ts';
import type { ConsoleOptions } from '../../../report/console/run.ts';
import { syntaxLines } from '../diff/syntax/result.ts';
import type { Comparison } from '../verdict/comparison.ts';
import { nameOf } from '../verdict/groups.ts';
import type { GateVerdict } from '../verdict/judgement.ts';
import type { Rate } from '../verdict/rate.ts';
import { gateConditions } from './conditions.ts';
import {
  formatArm,
  formatArmRate,
  formatCaveat,
  formatComparison,
  formatExceededPrediction,
  formatPrediction,
  formatRepeatedPairs,
  formatSubjectOrRun,
  gateSymbols,
  isWorthARow,
} from './format.ts';
import { formatTimeDifference } from './format-difference.ts';
import { predictedFor } from './predicted-for.ts';
import { causeLines, rehearsalLines } from './rehearsal.ts';
import type { GateReport } from './report.ts';

const colours = { pass: 'green', fail: 'red', unknown: 'yellow', error: 'magenta' } as const;

/**
 * A gate's result as text for a terminal: the comparisons, the verdict with its reason, and the
 * next step.
 */
export function gateConsole(report: GateReport, { colour }: ConsoleOptions): string {
  const { judgement, surprises, trials, again } = report;
  const { kind, because, next, evidence, comparisons, rates, unshown, baselineFailures } =
    judgement;
  const table = new Table({
    head: ['', 'measure', 'subject', 'baseline', 'candidate', 'difference'],
    style: { head: [], border: [], compact: true },
    wordWrap: true,
    colWidths: [16, 16, 20, 24, 24, 24],
  });
  const rows = comparisons.filter(isWorthARow);
  const watched = comparisons.length - rows.length;
  table.push(...rows.map((one) => comparisonRow(one, report)), ...rates.flatMap(rateRow));
  return [
    ...(table.length === 0 ? [] : [table.toString()]),
    ...(watched === 0 ? [] : [`  without a limit, shown only in the report: ${watched} more`]),
    ...surprises.map((one) => `  slower than predicted: ${formatExceededPrediction(one)}`),
    ...(kind === 'unknown' ? unshown.map(({ why }) => `  missing evidence: ${why}`) : []),
    ...baselineFailures.map((text) => `  the baseline itself fails: ${text}`),
    ...report.caveats.map((one) => `  found in the files: ${formatCaveat(one)}`),
    ...report.differences.map((one) => `  ${differenceLine(one)}`),
    ...syntaxLines(report.syntax).map((line) => `  ${line}`),
    ...gateConditions(report).map((line) => `  conditions of ${line}`),
    ...rehearsalLines(report).map((line) => `  ${line}`),
    `${paint(kind, colour)}: ${because}`,
    ...causeLines(report).map((line) => `  ${line}`),
    ...evidence.map(
      ({ trial }) =>
        `  run:    ${trial.replay}${trial.folder ? `\n          ${trial.folder}` : ''}`,
    ),
    ...formatRepeatedPairs(report.setAside).map((text) => `  repeated: ${text}`),
    `  next:   ${next}`,
    `  repeat: ${again}  (${trials.length} runs, ${formatMs(report.durationMs)})`,
  ].join('\n');
}

function paint(kind: GateVerdict, colour: ConsoleOptions['colour']): string {
  const text = `${gateSymbols[kind]} ${kind}`;
  return colour === 'yes'
    ? styleText([colours[kind], 'bold'], text, { validateStream: false })
    : text;
}

function comparisonRow(comparison: Comparison, report: GateReport): string[] {
  const { measure, subject } = comparison;
  const predicted = predictedFor(comparison, report);
  const cell = (arm: 'baseline' | 'candidate') =>
    [
      formatArm(comparison, arm),
      ...(predicted === undefined ? [] : [`predicted ${formatPrediction(predicted.of[arm])}`]),
    ].join('\n');
  return [
    formatComparison(comparison),
    measure.name,
    `${nameOf(comparison)}\n${formatSubjectOrRun(subject)}`,
    cell('baseline'),
    cell('candidate'),
    formatTimeDifference(comparison),
  ];
}

/** No row if neither arm had such an event. */
function rateRow(rate: Rate): string[][] {
  const { scenario, measure, subject, of, verdict } = rate;
  if (of.baseline.events + of.candidate.events === 0) return [];
  return [
    [
      verdict === 'more often' ? '✕ more often' : '– info only',
      measure.name,
      `${scenario}\n${formatSubjectOrRun(subject)}`,
      formatArmRate(rate, 'baseline'),
      formatArmRate(rate, 'candidate'),
      `p = ${rate.probability.toPrecision(2)}`,
    ],
  ];
}
