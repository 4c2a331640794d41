import { expect, test } from 'vitest';
import { readOsloFiles } from '../parse-oslo.ts';
import { misspeltSections } from './misspelt-sections.ts';

const output = (section: string) => {
  const text = `[${section}]\nmax_retries = 1\nmax_pool_size = 1\n`;
  const { settings } = readOsloFiles(new Map([['keystone.conf', text]]));
  return misspeltSections(settings).map(({ words }) => words);
};

test('a section with a name close to one of Keystone’s is reported once', () => {
  expect(output('databse')).toEqual([expect.stringMatching(/did you mean \[database\]\?$/)]);
});

test.each(['database', 'DEFAULT', 'my_plugin'])('[%s] is not reported', (section) => {
  expect(output(section)).toEqual([]);
});
