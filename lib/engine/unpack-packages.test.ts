import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { packageFolder } from '../core/package-folder.ts';

const images = join(packageFolder, 'images');
const SCRIPT = 'unpack-packages';

test('images that unpack their packages do it with the same script: a build sees its own folder alone', () => {
  const folders = readdirSync(images, { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => join(images, name));
  const users = folders.filter((folder) =>
    readFileSync(join(folder, 'Dockerfile'), 'utf8').includes(SCRIPT),
  );
  const copies = users.map((folder) => readFileSync(join(folder, SCRIPT), 'utf8'));
  expect(copies.length).toBeGreaterThan(1);
  expect(new Set(copies).size).toBe(1);
});

test('so do those that answer JSON lines at a port of their choice', () => {
  const linesOf = (folder: string) => readFileSync(join(images, folder, 'lines.py'), 'utf8');
  expect(linesOf('pacemaker/node')).toBe(linesOf('openstack'));
});
