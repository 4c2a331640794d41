import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../../../../core/testing/temporary-folder.ts';
import { archiveOf } from './run-script.ts';

test('a script in Latin-1 keeps its bytes, and gets Unix line endings', async () => {
  const path = join(temporaryFolder(), 'after-up.sh');
  writeFileSync(path, '#!/bin/sh\r\necho Köln\r\n', 'latin1');
  const archive = await archiveOf({ path, paths: [path] });
  expect(archive.toString('latin1')).toContain('#!/bin/sh\necho Köln\n');
});
