import type { History } from '../../core/history/events.ts';
import { HARNESS_LOG_SERVICE } from '../../core/history/harness-log.ts';

/** The problems of the final restart of all services, each as a sentence without a full stop. */
export const finalRestartProblems = ({ events }: History): readonly string[] =>
  events
    .of('log')
    .filter(({ service }) => service === HARNESS_LOG_SERVICE)
    .map(({ line }) => line);
