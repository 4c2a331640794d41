import { cpSync, existsSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';

/** What Blackstart reads at run time, in a checkout and in the installed package. */
const PARTS = ['bin', 'docs', 'examples', 'fixtures', 'images', 'lib', 'suites'];

/** Copies this Blackstart, with the packages that it depends on, so that it runs in another place. */
export function copyPackage(
  from: string,
  to: string,
  { commit }: { readonly commit: string | undefined },
): void {
  for (const part of PARTS.filter((name) => existsSync(join(from, name)))) {
    cpSync(join(from, part), join(to, part), {
      recursive: true,
      filter: (path) => !path.endsWith('.test.ts'),
    });
  }
  writeFileSync(join(to, 'package.json'), JSON.stringify({ ...manifestOf(from), commit }));
  const placed = new Map<string, string>();
  // Breadth first, so that a package has its place before anything below it looks for one.
  const queue = [{ source: realpathSync(from), target: to }];
  for (const { source, target } of queue) {
    for (const name of Object.keys(manifestOf(source).dependencies ?? {})) {
      const found = realpathSync(lookUp(source, name, existsSync) ?? name);
      const visible = lookUp(target, name, (path) => placed.has(path));
      if (visible !== undefined && placed.get(visible) === found) continue;
      const place = join(visible === undefined ? to : target, 'node_modules', name);
      cpSync(found, place, {
        recursive: true,
        filter: (path) => basename(path) !== 'node_modules',
      });
      placed.set(place, found);
      queue.push({ source: found, target: place });
    }
  }
}

const manifestOf = (folder: string): { readonly dependencies?: object } =>
  JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));

/** Where Node finds a package from this folder. */
function lookUp(
  folder: string,
  name: string,
  exists: (path: string) => boolean,
): string | undefined {
  const path = join(folder, 'node_modules', name);
  if (exists(path)) return path;
  return dirname(folder) === folder ? undefined : lookUp(dirname(folder), name, exists);
}
