import { appendFileSync, existsSync, mkdirSync, readFileSync, truncateSync } from 'node:fs';
import { dirname } from 'node:path';
import { UsageError } from '../../../core/errors/errors.ts';
import { mutationNames } from '../../../core/stored-names.ts';
import { tryParseJson } from '../../../core/text/json.ts';
import { type MutationResult, mutationResultSchema } from './result.ts';

/** The stored results, one line for each gate, oldest first. Empty if the file does not exist. */
export function readResults(path: string): readonly MutationResult[] {
  if (!existsSync(path)) return [];
  const lines = readFileSync(path, 'utf8').split('\n');
  return lines.flatMap((line, index) => {
    if (line.trim() === '') return [];
    const checked = mutationResultSchema.safeParse(tryParseJson(line));
    if (checked.success) return [mutationNames.fromStored(checked.data)];
    // The last line may be incomplete if a process was killed while writing it.
    if (index === lines.length - 1) return [];
    throw new UsageError(`${path} line ${index + 1}: expected the result of a mutation`, {
      hint: 'Choose another file with --results, or delete that line.',
    });
  });
}

/** Appends a result at once, so that the remaining mutations can be run later. */
export function addResult(path: string, result: MutationResult): void {
  mkdirSync(dirname(path), { recursive: true });
  dropTornLine(path);
  appendFileSync(path, `${JSON.stringify(mutationNames.toStored(result))}\n`);
}

/** Removes an incomplete last line, which would otherwise be joined with the next result. */
function dropTornLine(path: string): void {
  if (!existsSync(path)) return;
  const text = readFileSync(path, 'utf8');
  if (!text.endsWith('\n'))
    truncateSync(path, Buffer.byteLength(text.slice(0, text.lastIndexOf('\n') + 1)));
}
