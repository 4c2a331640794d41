// `npm test`: installs the dependencies and starts suites/runner.
import { delimiter, dirname, join } from 'node:path';
import { prepare } from './prepare.js';

const startedAt = Date.now();
await prepare();
const { execaSync } = await import('execa');
const root = dirname(import.meta.dirname);
const programs = join(root, 'node_modules', '.bin');
const { exitCode = 1 } = execaSync(
  process.execPath,
  [join('suites', 'runner', 'main.ts'), ...process.argv.slice(2)],
  {
    cwd: root,
    stdio: 'inherit',
    reject: false,
    env: {
      PATH: `${programs}${delimiter}${process.env.PATH}`,
      BLACKSTART_TEST_STARTED_AT: String(startedAt),
    },
  },
);
process.exit(exitCode);
