import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { readJson, writeFile, writeStart } from './entry.ts';
import { type Provisioned, resultSchema } from './provision.ts';

/** Writes the files of a cache entry, other than its disks. */
export function writeEntry(folder: string, { written, ...result }: Provisioned): void {
  writeFile(folder, 'result.json', JSON.stringify(result));
  writeFile(folder, 'written.tar', written);
  writeStart(folder, { way: 'boot', reasons: [] });
}

export const readEntry = (folder: string): Provisioned => ({
  ...resultSchema.parse(readJson(folder, 'result.json')),
  written: readFileSync(join(folder, 'written.tar')),
});
