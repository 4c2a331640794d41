import { expect, test } from 'vitest';
import { readOsloFiles } from '../parse-oslo.ts';
import { inlineCommentWarnings } from './inline-comments.ts';

const found = (line: string) =>
  inlineCommentWarnings(readOsloFiles(new Map([['keystone.conf', `[token]\n${line}\n`]])).settings);

test('a comment after a value is reported, but a # within a value is not', () => {
  expect(found('provider = fernet # since 2021')).toMatchObject([
    { setting: { line: 2 }, words: expect.stringContaining('provider') },
  ]);
  expect(found('# a # b\nprovider = fer#net')).toEqual([]);
});
