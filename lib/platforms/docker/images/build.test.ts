import { appendFileSync, cpSync, mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { imageTag } from './build.ts';
import { builtInImages, IMAGES_FOLDER } from './built-in.ts';

test('a change of lines.py changes the tags of the images that import it, and no others', () => {
  using copy = mkdtempDisposableSync(join(tmpdir(), 'blackstart-images-'));
  cpSync(IMAGES_FOLDER, copy.path, { recursive: true });
  appendFileSync(join(copy.path, 'lines.py'), '\n');
  const base = { tag: 'base', digest: '0' };
  const changed = builtInImages().filter(
    (name) => imageTag(name, copy.path, base) !== imageTag(name, IMAGES_FOLDER, base),
  );
  expect(changed).toEqual(['messaging', 'openstack', 'pacemaker', 'standalone-openstack', 'swift']);
});
