import { runNames } from '../../../history/stored-names.ts';
import type { ReplayReport } from './console.ts';

/** A replay as JSON; docs/reference/formats.md lists its fields. */
export const replayJson = (report: ReplayReport): object => {
  const { differences, comparison, is, ...rest } = report;
  return {
    format: 'blackstart-replay',
    version: 1,
    ...rest,
    is: is ?? null,
    differences: differences.map(({ what, was, is: today }) => ({
      what,
      was: was ?? null,
      is: today ?? null,
    })),
    comparison: runNames.toStored(comparison ?? null),
  };
};
