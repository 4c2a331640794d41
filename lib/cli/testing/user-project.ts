import { delimiter } from 'node:path';
import { packageFolder } from '../../core/package-folder.ts';

/**
 * A user's environment for tests of the installed package, without this checkout or npm's
 * variables.
 */
export const userEnv: Readonly<Record<string, string>> = {
  ...Object.fromEntries(
    Object.entries(process.env).filter(([name]) => !/^(npm_|VITE|GIT_|GITHUB_)/i.test(name)),
  ),
  PATH: (process.env['PATH'] ?? '')
    .split(delimiter)
    .filter((folder) => !folder.startsWith(packageFolder))
    .join(delimiter),
  NO_COLOR: '1',
};

/** A user's package.json. The denied scripts compile native code for Docker behind SSH, which takes a minute. */
export const userManifest = {
  ...{ name: 'mine', private: true, type: 'module' },
  allowScripts: { 'cpu-features': false, protobufjs: false, ssh2: false },
};
