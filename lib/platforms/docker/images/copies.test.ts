import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { packageFolder } from '../../../core/package-folder.ts';

// A build sees only its own folder, so two images can share a file only as copies.
test.for(['pacemaker/node', 'standalone-openstack', 'swift'])(
  '%s has the JSON Lines server of the OpenStack image',
  (image) => {
    const linesOf = (folder: string) =>
      readFileSync(join(packageFolder, 'images', folder, 'lines.py'), 'utf8');
    expect(linesOf(image)).toBe(linesOf('openstack'));
  },
);
