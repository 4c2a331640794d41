import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { runProgram } from '../../core/run-program.ts';
import { temporaryFolder } from '../../core/testing/temporary-folder.ts';

/** Commits a folder of examples to a new repository, and applies a change to one. Resolves to its folder. */
export async function changedExample(
  examples: string,
  name: string,
  change: string,
): Promise<string> {
  const top = temporaryFolder();
  cpSync(examples, top, { recursive: true });
  const author = ['-c', 'user.name=test', '-c', 'user.email=test@localhost'];
  const git = (...args: readonly string[]) => runProgram('git', ['-C', top, ...author, ...args]);
  await git('init');
  await git('add', '--all');
  await git('commit', '--message', 'today');
  await git('apply', '--directory', name, join(top, name, 'changes', `${change}.patch`));
  return join(top, name);
}
