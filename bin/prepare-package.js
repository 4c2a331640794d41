// npm runs this as `prepare`. For an install from a git URL, npm makes a temporary clone and packs
// it. Only in such a clone, this script replaces the checkout with the output of `npm run build`.
import { existsSync, readdirSync, renameSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';

const root = dirname(import.meta.dirname);

/** Whether this is npm's temporary clone, which npm removes after packing it. */
const isCloneOfNpm = /[\\/]_cacache[\\/]tmp[\\/]git-clone[^\\/]*$/.test(root);

if (isCloneOfNpm) {
  requireDependencies();
  await becomePackage();
}

/**
 * Before version 12, npm passes --global on to the `npm install` that should give the clone its
 * dependencies. That replaces the half-installed package with a link to the clone, so building would not help.
 */
function requireDependencies() {
  if (existsSync(join(root, 'node_modules'))) return;
  console.error(
    'blackstart: npm before version 12 cannot build a git URL during a global installation',
  );
  console.error(
    '  next: npm install --global "$(npm pack --quiet --allow-git=all <the same URL>)"',
  );
  process.exit(1);
}

async function becomePackage() {
  const { build } = await import('./build.js');
  const dist = join(root, 'dist');
  // The URL that npm is preparing ends with the commit. A clone from GitHub has no .git to ask.
  build(dist, process.env._PACOTE_NO_PREPARE_?.split('\n').at(-1));
  const kept = ['.git', 'dist', 'node_modules'];
  for (const name of readdirSync(root).filter((one) => !kept.includes(one))) {
    rmSync(join(root, name), { recursive: true });
  }
  for (const name of readdirSync(dist)) renameSync(join(dist, name), join(root, name));
  rmSync(dist, { recursive: true });
}
