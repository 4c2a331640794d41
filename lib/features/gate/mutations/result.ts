import { z } from 'zod';
import type { Current } from '../../../core/stored-names.ts';

/** The gate's result for one mutation: one line of the results file. Times are in ms. */
export const mutationResultSchema = z.strictObject({
  format: z.literal('blackstart-mutation-result'),
  version: z.literal(1),
  mutation: z.string(),
  /** A digest of all inputs of the runs. A result for other files or limits does not count. */
  digest: z.string(),
  /** ISO 8601. */
  startedAt: z.string(),
  durationMs: z.number(),
  /** The gate's verdict. */
  verdict: z.enum(['pass', 'fail', 'unknown', 'error']),
  because: z.string(),
  /** The measures that showed a regression. */
  against: z.array(z.string()),
  /** What was predicted from the files before any run. It does not affect the outcome. */
  foretold: z.array(z.string()),
  pairs: z.number(),
  runs: z.number(),
  endedBy: z.enum(['sure', 'pairs', 'budget']),
  seed: z.number(),
  /** The commands that repeat the runs behind the verdict. */
  replay: z.array(z.string()),
  machine: z.string(),
});

export type MutationResult = Current<z.output<typeof mutationResultSchema>>;
