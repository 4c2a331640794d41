import { delimiter } from 'node:path';
import { packageFolder } from '../core/package-folder.ts';

/** For tests of the installed package: a user's shell has nothing of this checkout, or of the npm that runs the test. */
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
