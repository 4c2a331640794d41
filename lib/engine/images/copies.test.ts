import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { packageFolder } from '../../core/package-folder.ts';

// A build sees only its own folder, so two images can share a file only as copies.
test('the Pacemaker and OpenStack images have the same JSON Lines server', () => {
  const linesOf = (folder: string) =>
    readFileSync(join(packageFolder, 'images', folder, 'lines.py'), 'utf8');
  expect(linesOf('pacemaker/node')).toBe(linesOf('openstack'));
});
