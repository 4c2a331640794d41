// Builds the npm package. It has the layout of this checkout, with JavaScript and type declarations
// in place of TypeScript. `npm run build` writes to dist, `npm run build -- <folder>` elsewhere.
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

/** The files that the code reads at run time, and the documentation. */
const copied = [
  'bin/blackstart.js',
  'bin/prepare.js',
  'docs',
  'examples',
  'fixtures',
  'images',
  'lib',
  'reports/sample/report.html',
  'reports/sample/report.png',
  'ARCHITECTURE.md',
  'CHANGELOG.md',
  'CONTRIBUTING.md',
  'LICENSE',
  'README.md',
];

const root = dirname(dirname(fileURLToPath(import.meta.url)));

/** Builds the package in a folder, which is emptied first. */
export function build(target, commit = checkedOut()) {
  rmSync(target, { recursive: true, force: true });
  mkdirSync(target, { recursive: true });
  compile(target);
  for (const path of copied) {
    cpSync(join(root, path), join(target, path), { recursive: true, filter: belongs });
  }
  writeFileSync(join(target, 'package.json'), `${JSON.stringify(manifest(commit), null, 2)}\n`);
}

function compile(target) {
  const modules = join(root, 'node_modules');
  const { status } = spawnSync(
    join(modules, '.bin', 'node'),
    [
      join(modules, 'typescript', 'bin', 'tsc'),
      '--project',
      join(root, 'tsconfig.build.json'),
      // Each additional thread would compute the same types again.
      '--singleThreaded',
      '--outDir',
      target,
    ],
    { stdio: 'inherit' },
  );
  if (status === 0) return;
  console.error('blackstart: the package was not built\n  next: npm run check');
  process.exit(1);
}

/** Leaves out TypeScript sources (except the examples, which users copy) and test-only fixtures. */
function belongs(path) {
  const isSource = path.endsWith('.ts') || path.endsWith('tsconfig.json');
  const isExample = path.startsWith(join(root, 'examples'));
  return (isExample || !isSource) && path !== join(root, 'fixtures', 'released');
}

/** The checkout's package.json without development fields, and with exports of the built files. */
function manifest(commit) {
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
  return { ...kept, commit, exports: Object.fromEntries(built) };
}

/** The commit as `blackstart --version` prints it; undefined without git. */
function checkedOut() {
  if (!existsSync(join(root, '.git'))) return undefined;
  const args = ['describe', '--always', '--dirty', '--abbrev=12', '--exclude=*'];
  const { status, stdout } = spawnSync('git', args, { cwd: root, encoding: 'utf8' });
  return status === 0 ? stdout.trim() : undefined;
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  build(resolve(process.argv[2] ?? join(root, 'dist')));
}
