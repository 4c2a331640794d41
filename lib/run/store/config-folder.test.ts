import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { temporaryFolder } from '../../core/testing/temporary-folder.ts';
import { decodeForProduct } from '../../core/text/encoding.ts';
import { forgetSecrets } from '../../core/text/known-secrets.ts';
import { writeConfigFolder } from './report-file.ts';

test.for([
  ['in the reports', 'port = 3306'],
  ['outside the reports', 'password = open-sesame'],
])('the configuration of a gate keeps the bytes of a comment %s', ([, setting]) => {
  vi.stubEnv('XDG_CACHE_HOME', temporaryFolder());
  onTestFinished(() => void vi.unstubAllEnvs());
  onTestFinished(forgetSecrets);
  const bytes = Buffer.from(`# Größe\n${setting}\n`, 'latin1');
  const texts = new Map([['my.cnf', decodeForProduct(bytes)]]);
  const folder = writeConfigFolder(join(temporaryFolder(), 'galera'), texts);
  expect(readFileSync(join(folder, 'my.cnf'))).toEqual(bytes);
});
