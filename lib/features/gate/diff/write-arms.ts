import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { filesOf, systemsOf } from '../../../configuration/files.ts';
import type { FolderOf } from '../../../configuration/predict/predict-fault.ts';
import type { Arm, Arms } from './arms.ts';

/**
 * Copies the files of both arms into a folder. All runs then use the same files, even if the
 * candidate is edited meanwhile, and any run can be repeated later.
 */
export function writeArms(
  { scenario, files }: Arms,
  folder: string,
): Readonly<Record<Arm, FolderOf>> {
  const write = (arm: Arm): FolderOf => {
    const folderOf: FolderOf = (system) => join(folder, scenario.name, arm, system);
    for (const system of systemsOf(files[arm])) {
      for (const [name, text] of filesOf(files[arm], system)) {
        const path = join(folderOf(system), name);
        mkdirSync(dirname(path), { recursive: true });
        writeFileSync(path, text);
      }
    }
    return folderOf;
  };
  return { baseline: write('baseline'), candidate: write('candidate') };
}
