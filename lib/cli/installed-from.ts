import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { programOutput } from '../core/run-program.ts';

/**
 * The git URL and commit from which another host can install the Blackstart in this folder. A checkout
 * asks git, and has none if its commit was not pushed. A package stores it at build time.
 */
export function installedFrom(folder: string): string | undefined {
  if (!existsSync(join(folder, '.git')))
    return JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')).installedFrom;
  const git = (...args: readonly string[]): string =>
    programOutput('git', args, { cwd: folder }) ?? '';
  if (git('for-each-ref', '--contains=HEAD', 'refs/remotes/origin') === '') return undefined;
  return shareableUrl(`${git('config', 'remote.origin.url')}#${git('rev-parse', 'HEAD')}`);
}

/** A git URL as npm takes it, without credentials. Undefined for a folder of this host. */
export function shareableUrl(remote: string): string | undefined {
  const full = remote.replace(/^git\+/, '').replace(/^([^/:]{2,}):(?!\/\/)\/?/, 'ssh://$1/');
  if (!/^(https?|ssh|git):/.test(full) || !URL.canParse(full)) return undefined;
  const { protocol, username, host, pathname, hash } = new URL(full);
  // SSH needs its user. In any other URL, the user may be a token.
  const user = protocol === 'ssh:' && username !== '' ? `${username}@` : '';
  return `${protocol === 'git:' ? '' : 'git+'}${protocol}//${user}${host}${pathname}${hash}`;
}
