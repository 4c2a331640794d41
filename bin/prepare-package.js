// npm runs this as `prepare`. For an install from a git URL, npm makes a temporary clone and packs
// it. Only in such a clone, this script replaces the checkout with the output of `npm run build`.
import { readdirSync, renameSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = dirname(dirname(fileURLToPath(import.meta.url)));

/** Whether this is npm's temporary clone, which npm removes after packing it. */
const isCloneOfNpm = /[\\/]_cacache[\\/]tmp[\\/]git-clone[^\\/]*$/.test(root);

if (isCloneOfNpm) await becomePackage();

async function becomePackage() {
  const { build } = await import('./build.js');
  const dist = join(root, 'dist');
  build(dist, commit());
  const kept = ['.git', 'dist', 'node_modules'];
  for (const name of readdirSync(root).filter((one) => !kept.includes(one))) {
    rmSync(join(root, name), { recursive: true });
  }
  for (const name of readdirSync(dist)) renameSync(join(dist, name), join(root, name));
  rmSync(dist, { recursive: true });
}

/** Reads the commit from the URL that npm is preparing, because a clone from GitHub has no .git. */
function commit() {
  return /#([0-9a-f]{12})[0-9a-f]*$/.exec(process.env._PACOTE_NO_PREPARE_ ?? '')?.[1];
}
