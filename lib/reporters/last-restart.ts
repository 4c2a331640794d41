import type { History } from '../core/history.ts';
import { OWN_LINES } from '../core/own-lines.ts';

/** The problems of the final restart of all services, each as a sentence without a full stop. */
export const lastRestart = ({ events }: History): readonly string[] =>
  events
    .of('log')
    .filter(({ service }) => service === OWN_LINES)
    .map(({ line }) => line);
