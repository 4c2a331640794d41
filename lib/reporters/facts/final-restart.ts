import type { History } from '../../core/history/events.ts';
import { HARNESS_LOG_SERVICE, NEEDED_OPERATOR } from '../../core/history/harness-log.ts';

const REPAIR = ` ${NEEDED_OPERATOR}: `;

const harnessLines = ({ events }: History): readonly string[] =>
  events
    .of('log')
    .filter(({ service }) => service === HARNESS_LOG_SERVICE)
    .map(({ line }) => line);

/** The problems of the final restart of all services, each as a sentence without a full stop. */
export const finalRestartProblems = (history: History): readonly string[] =>
  harnessLines(history).filter((line) => !line.includes(REPAIR));

/** What Blackstart did in an operator's place before the final reads, each as a sentence without a subject. */
export const repairsOf = (history: History): readonly string[] =>
  harnessLines(history).flatMap((line) => line.split(REPAIR).slice(1));
