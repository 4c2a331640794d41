import { existsSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { z } from 'zod';
import { UsageError } from '../../core/errors/errors.ts';
import { makeFolder } from '../../core/errors/write-errors.ts';
import { tryParseJson } from '../../core/text/json.ts';
import { type Current, mutationNames } from '../../history/stored-names.ts';
import { appendToReportFile } from '../../run/store/report-file.ts';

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
  endedBy: z.enum(['sure', 'pairs', 'budget', 'interrupted']),
  seed: z.number(),
  /** The commands that repeat the runs behind the verdict. */
  replay: z.array(z.string()),
  machine: z.string(),
});

export type MutationResult = Current<z.output<typeof mutationResultSchema>>;

/** The stored results, one line for each gate, oldest first. Empty if the file does not exist. */
export function readResults(path: string): readonly MutationResult[] {
  if (!existsSync(path)) return [];
  const lines = readFileSync(path, 'utf8').split('\n');
  return lines.flatMap((line, index) => {
    if (line.trim() === '') return [];
    const value = tryParseJson(line);
    const checked = mutationResultSchema.safeParse(value);
    if (checked.success) return [mutationNames.fromStored(checked.data)];
    // A line is incomplete if a process was killed while writing it.
    if (value === undefined && line.startsWith('{')) return [];
    throw new UsageError(`${path} line ${index + 1}: expected the result of a mutation`, {
      hint: 'Choose another file with --results, or delete that line.',
    });
  });
}

/** Appends a result at once, in one write, so that several processes can share the file. */
export function addResult(path: string, result: MutationResult): void {
  makeFolder(dirname(path), 'choose another file with --results');
  appendToReportFile(path, `${JSON.stringify(mutationNames.toStored(result))}\n`);
}
