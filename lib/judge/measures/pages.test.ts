import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { packageFolder } from '../../core/package-folder.ts';
import { measures } from './index.ts';

test.for(['timing', 'safety'] as const)(
  'docs/reference/measures.md has every %s measure in its table',
  (kind) => {
    const page = readFileSync(join(packageFolder, 'docs/reference/measures.md'), 'utf8');
    const [, table = ''] = page.slice(page.indexOf(`**${kind} measure`)).split('\n\n');
    const names = measures.filter((one) => one.kind === kind).map(({ name }) => name);
    expect(names.filter((name) => !table.includes(`\`${name}\``))).toEqual([]);
  },
);
