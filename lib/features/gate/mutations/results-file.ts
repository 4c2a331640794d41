import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { UsageError } from '../../../core/errors/errors.ts';
import { mutationNames } from '../../../core/stored-names.ts';
import { tryParseJson } from '../../../core/text/json.ts';
import { appendToReportFile } from '../../../run/store/report-file.ts';
import { type MutationResult, mutationResultSchema } from './result.ts';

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
  mkdirSync(dirname(path), { recursive: true });
  const isTorn = existsSync(path) && /[^\n]$/.test(readFileSync(path, 'utf8'));
  appendToReportFile(
    path,
    `${isTorn ? '\n' : ''}${JSON.stringify(mutationNames.toStored(result))}\n`,
  );
}
