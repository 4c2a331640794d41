import { relative } from 'node:path';
import {
  type AdviceReport,
  adviceSentence,
  changeWords,
  doubtWords,
  dropped,
  kept,
  savingWords,
} from './words.ts';

/** The number of outages that are shown for each change. The HTML report shows all. */
const SAVINGS = 3;

/** The advice as text for a terminal. */
export function adviceConsole(report: AdviceReport): string {
  const here = (path: string) => relative(process.cwd(), path);
  const changes = kept(report).flatMap((advice, index) => [
    '',
    `${index + 1}. ${changeWords(advice)}`,
    ...advice.savings.slice(0, SAVINGS).map((saving) => `   saves:  ${savingWords(saving)}`),
    ...(advice.proven === undefined ? [] : [`   tested: ${advice.proven.because}`]),
    `   risks:  ${advice.risk}`,
    `   source: ${advice.source}`,
    `   files:  ${here(advice.folder)}`,
    ...advice.patch.split('\n').map((line) => `     ${line}`),
  ]);
  const others = dropped(report).map(
    (advice) => `\nrejected: ${changeWords(advice)}: ${advice.proven?.because}`,
  );
  return [
    `${report.scenario}: ${adviceSentence(report)}`,
    ...doubtWords(report),
    ...changes,
    ...others,
  ].join('\n');
}
