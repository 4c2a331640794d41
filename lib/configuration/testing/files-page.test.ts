import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { controlPlane } from '../../clusters/built-in/control-plane/topology.ts';
import { packageFolder } from '../../core/package-folder.ts';
import { filesOf, ownFiles } from '../files.ts';
import { filesPage } from './files-page.ts';

test('docs/reference/gate-files.md matches how deployed files are read', async () => {
  const own = ownFiles({
    name: 's',
    title: 's',
    topology: controlPlane({ storage: 'ceph' }),
    workloads: [],
    schedule: [],
    expect: [],
  });
  const path = join(packageFolder, 'docs/reference/gate-files.md');
  const page = filesPage(readFileSync(path, 'utf8'), (system) => filesOf(own, system));
  expect(page, 'a name that no system knows').not.toContain('| unknown |');
  await expect(page).toMatchFileSnapshot(path);
});
