#!/usr/bin/env node
// Starts the CLI. It is plain JavaScript, so that a Node that is too old can load it and say so.
import { existsSync } from 'node:fs';
import { delimiter, join, sep } from 'node:path';
import { prepare } from './prepare.js';

/** Node exits with 1 on any uncaught error, but 1 means the verdict `fail`. Errors use this code. */
const ERROR = 3;

// A test that starts this script runs from node_modules, so they must not be reinstalled then.
if (process.env.VITEST === undefined) await prepare();
// lib/cli/interruption.ts takes over once it is loaded.
process.on('SIGINT', () => {
  console.error('\nblackstart: interrupted by SIGINT');
  process.exit(ERROR);
});
const source = new URL('../lib/cli/main.ts', import.meta.url);
const built = new URL('../lib/cli/main.js', import.meta.url);

if (existsSync(source) && import.meta.dirname.split(sep).includes('node_modules')) {
  console.error(
    'blackstart: installed from git, but not built: npm did not run the `prepare` script',
  );
  console.error('  next: uninstall it, then install the same URL without --ignore-scripts');
  process.exit(ERROR);
}

if (process.env.npm_lifecycle_event === 'start') process.on('exit', suggestInstalling);
try {
  // Node compiles all static imports of a module before it runs the first one.
  await import('../lib/cli/compile-cache.js');
  await import(existsSync(source) ? source : built);
} catch (error) {
  console.error('blackstart: the command line cannot be loaded\n ', error);
  process.exit(ERROR);
}

/** The output of `npm start` suggests commands, which a checkout alone does not put into PATH. */
function suggestInstalling() {
  const folders = (process.env.PATH ?? '').split(delimiter);
  if (folders.some((folder) => existsSync(join(folder, 'blackstart')))) return;
  console.error(
    '\nThe command `blackstart` is not in your PATH. Install it with `npm install --global .`,\nor type `node bin/blackstart.js` in its place.',
  );
}
