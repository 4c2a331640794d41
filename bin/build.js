// Builds the npm package. It has the layout of this checkout, with JavaScript and type declarations
// in place of TypeScript. `npm run build` writes to dist, `npm run build -- <folder>` elsewhere.
import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { execaSync } from 'execa';
import { installedFrom, shareableUrl } from '../lib/cli/installed-from.ts';
import { commitOf } from '../lib/cli/version.ts';

/** The files that the code reads at run time, and the documentation. */
const copied = [
  'bin/blackstart.js',
  'bin/prepare.js',
  'docs',
  'examples',
  'fixtures',
  'images',
  'lib',
  'reports/sample/mutations.jsonl',
  'reports/sample/report.html',
  'reports/sample/report.png',
  'ARCHITECTURE.md',
  'CHANGELOG.md',
  'CONTRIBUTING.md',
  'LICENSE',
  'README.md',
  'SECURITY.md',
];

/** What only tests and benchmarks read in `fixtures`. */
const testData = [
  'ansible-units',
  'field',
  'gate-bench.json',
  'gate-times.json',
  'histories',
  'mutation-outages',
  'other-libcs',
  'protocols',
  'released',
  'slow-changes',
  'suites',
];

const root = dirname(import.meta.dirname);

/** Builds the package in a folder, which is emptied first. `url` is the git URL that npm is installing. */
export function build(target, url) {
  rmSync(target, { recursive: true, force: true });
  mkdirSync(target, { recursive: true });
  compile(target);
  for (const path of copied) {
    cpSync(join(root, path), join(target, path), { recursive: true, filter: belongs });
  }
  const fields = { ...manifest(), ...origin(url) };
  writeFileSync(join(target, 'package.json'), `${JSON.stringify(fields, null, 2)}\n`);
}

/** The commit for `blackstart --version`, and the source for the pipelines of `blackstart init`. */
function origin(url) {
  return url === undefined
    ? { commit: commitOf(root), installedFrom: installedFrom(root) }
    : { commit: /#([0-9a-f]{12})[0-9a-f]*$/.exec(url)?.[1], installedFrom: shareableUrl(url) };
}

function compile(target) {
  const { failed } = execaSync(
    process.execPath,
    [
      join(root, 'node_modules', 'typescript', 'bin', 'tsc'),
      '--project',
      join(root, 'tsconfig.build.json'),
      // Each additional thread would compute the same types again.
      '--singleThreaded',
      '--outDir',
      target,
    ],
    { stdio: 'inherit', reject: false },
  );
  if (!failed) return;
  console.error('blackstart: the package was not built\n  next: npm run check');
  process.exit(1);
}

/** Leaves out TypeScript sources, test helpers and test data. Users copy the examples, so those stay whole. */
function belongs(path) {
  const name = basename(path);
  if (path.startsWith(join(root, 'examples'))) return true;
  if (dirname(path) === join(root, 'fixtures')) return !testData.includes(name);
  return !name.endsWith('.ts') && !['testing', 'tsconfig.json'].includes(name);
}

/** The checkout's package.json without development fields, and with exports of the built files. */
function manifest() {
  const {
    private: _,
    scripts,
    devDependencies,
    allowScripts,
    exports,
    ...kept
  } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  const built = Object.entries(exports).map(([entry, file]) => {
    const stem = file.slice(0, -'.ts'.length);
    return [entry, { types: `${stem}.d.ts`, default: `${stem}.js` }];
  });
  return { ...kept, exports: Object.fromEntries(built) };
}

if (import.meta.main) {
  build(resolve(process.argv[2] ?? join(root, 'dist')));
}
