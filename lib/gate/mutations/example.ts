import { cpSync, mkdtempSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { makeFolder, writing } from '../../core/errors/write-errors.ts';
import { packageFolder } from '../../core/package-folder.ts';
import { runProgram } from '../../core/run-program.ts';
import type { Arm } from '../diff/arms.ts';

/** The paths behind a mutation's `example`. */
export function exampleOf(example: string): Readonly<Record<'patch' | 'project', string>> {
  const patch = join(packageFolder, 'examples', example);
  return { patch, project: dirname(dirname(patch)) };
}

/**
 * Copies an example without and with its change. The copies stay with the reports, because the
 * commands that repeat a run need them.
 */
export async function writeExample(
  example: string,
  reports: string,
): Promise<Readonly<Record<Arm, string>>> {
  const { patch, project } = exampleOf(example);
  makeFolder(reports);
  const prefix = resolve(reports, 'example-');
  const top = writing(prefix, () => mkdtempSync(prefix));
  const copy = (arm: Arm): string => {
    // The examples of a platform share their images.
    writing(join(top, arm), () => cpSync(dirname(project), join(top, arm), { recursive: true }));
    return join(top, arm, basename(project));
  };
  const folders = { baseline: copy('baseline'), candidate: copy('candidate') };
  const env = { GIT_CEILING_DIRECTORIES: top };
  await runProgram('git', ['apply', patch], { cwd: folders.candidate, env });
  return folders;
}
