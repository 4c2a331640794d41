import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Command, CommanderError } from 'commander';
import { packageFolder } from '../core/package-folder.ts';
import { programOutput } from '../core/run-program.ts';

/** Adds `--version`. The version is looked up only if the option is used. */
export function withVersion(program: Command): Command {
  return program
    .option('-V, --version', 'print the version and, if known, the commit')
    .on('option:version', () => {
      const version = versionOf(packageFolder);
      console.log(version);
      throw new CommanderError(0, 'commander.version', version);
    });
}

/**
 * The version and commit. A checkout gets the commit from git; a package stores it at build time.
 */
export function versionOf(folder: string): string {
  const [{ version }, commit] = [manifestOf(folder), commitOf(folder)];
  return commit ? `${version} (commit ${commit})` : version;
}

export const commitOf = (folder: string): string | undefined =>
  existsSync(join(folder, '.git')) ? checkedOut(folder) : manifestOf(folder).commit;

const manifestOf = (folder: string): { readonly version: string; readonly commit?: string } =>
  JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));

/** The checked-out commit, with `-dirty` if files differ from it. Undefined without git. */
function checkedOut(folder: string): string | undefined {
  const args = ['describe', '--always', '--dirty', '--abbrev=12', '--exclude=*'];
  return programOutput('git', args, { cwd: folder });
}
