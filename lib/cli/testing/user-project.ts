import { cpSync, mkdirSync } from 'node:fs';
import { delimiter, join, relative } from 'node:path';
import { pathToFileURL } from 'node:url';
import { execaSync } from 'execa';
import { packageFolder } from '../../core/package-folder.ts';
import { unwrapped } from './unwrapped.ts';

export type Variables = Readonly<Record<string, string>>;

/** The current `PATH`, without the programs of this checkout. */
export const userPath = (): string =>
  (process.env['PATH'] ?? '')
    .split(delimiter)
    .filter((folder) => !folder.startsWith(packageFolder))
    .join(delimiter);

/**
 * A user's environment for tests of the installed package, without this checkout or npm's
 * variables.
 */
export const userEnv: Variables = {
  ...Object.fromEntries(
    Object.entries(process.env).filter(([name]) => !/^(npm_|VITE|GIT_|GITHUB_)/i.test(name)),
  ),
  PATH: userPath(),
  NO_COLOR: '1',
};

/** A user's package.json. The denied scripts compile native code for Docker behind SSH, which takes a minute. */
export const userManifest = {
  name: 'mine',
  private: true,
  type: 'module',
  allowScripts: { 'cpu-features': false, protobufjs: false, ssh2: false },
};

export interface ShellResult {
  readonly status: number | null;
  readonly stdout: string;
  /** Both streams. */
  readonly output: string;
}

/** Runs a user's commands until one fails. */
export function inShell(cwd: string, script: string, variables: Variables = {}): ShellResult {
  const {
    exitCode: status,
    stdout,
    stderr,
    message,
  } = execaSync('bash', ['-e', '-c', script], {
    cwd,
    env: {
      ...userEnv,
      // A runner has no git identity.
      GIT_CONFIG_GLOBAL: '/dev/null',
      GIT_CONFIG_SYSTEM: '/dev/null',
      npm_config_prefer_offline: 'true',
      npm_config_audit: 'false',
      npm_config_fund: 'false',
      // As on a host without a compiler, npm 11 fails to build the optional native code. It also saves a minute.
      npm_config_nodedir: '/nonexistent',
      ...variables,
    },
    extendEnv: false,
    stdin: 'ignore',
    stripFinalNewline: false,
    reject: false,
    timeout: 1_200_000,
  });
  if (status === undefined) throw new Error(message);
  return { status, stdout, output: unwrapped(`${stdout}${stderr}`) };
}

/** The standard output of commands that must succeed. */
export function outputOf(cwd: string, script: string, variables: Variables = {}): string {
  const { status, stdout, output } = inShell(cwd, script, variables);
  if (status !== 0) throw new Error(`${script} ended with ${status}:\n${output}`);
  return stdout;
}

/** A user who has this npm, and whose global packages go to `prefix`. */
export function userWithNpm(major: number, prefix: string): Variables {
  const programs = join(prefix, 'bin');
  const env = { npm_config_prefix: prefix, PATH: `${programs}${delimiter}${userPath()}` };
  mkdirSync(programs, { recursive: true });
  outputOf(prefix, `npm install --global --prefix "$PWD" npm@${major}`, env);
  return env;
}

export const GIT = 'git -c user.name=a -c user.email=a@example.org';

/** No host has this name. git replaces it with the folder of `publishRepository`. */
export const GIT_URL = 'https://git.invalid/blackstart.git';

/** Copies the work tree into a repository with one commit. With `env`, git finds it at `GIT_URL`. */
export function publishRepository(folder: string): {
  readonly commit: string;
  readonly env: Variables;
} {
  cpSync(packageFolder, folder, {
    recursive: true,
    filter: (path) =>
      !/^(\.git|coverage|dist|node_modules|reports\/(?!sample).*)$/.test(
        relative(packageFolder, path),
      ),
  });
  const commit = outputOf(
    folder,
    `git init -q && git add . && ${GIT} commit -qm all && git rev-parse HEAD`,
  );
  return {
    commit: commit.trim(),
    env: {
      GIT_CONFIG_COUNT: '1',
      GIT_CONFIG_KEY_0: `url.${pathToFileURL(folder)}.insteadOf`,
      GIT_CONFIG_VALUE_0: GIT_URL,
    },
  };
}
