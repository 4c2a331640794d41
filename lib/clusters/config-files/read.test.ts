import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { readToEnd } from '../../core/errors/collect-problems.ts';
import { encodeText } from '../../core/text/encoding.ts';
import { configTexts, MAX_BYTES_PER_FOLDER, MAX_LINES_PER_FILE, readText } from './read.ts';

const folderWith = (files: Readonly<Record<string, string | Buffer>>): string => {
  const folder = mkdtempSync(join(tmpdir(), 'config-texts-'));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(join(folder, name, '..'), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return folder;
};

test('files of a later folder replace files of the same name', () => {
  const [under, over] = [
    folderWith({ 'a.conf': '1', 'more/b.conf': '1' }),
    folderWith({ 'more/b.conf': '2' }),
  ];
  expect([...configTexts([under, over])]).toEqual([
    ['a.conf', '1'],
    ['more/b.conf', '2'],
  ]);
});

test('a log file in the folder gives one error', () => {
  const folder = folderWith({ 'error.log': 'x'.repeat(MAX_BYTES_PER_FOLDER + 1) });
  expect(() => configTexts(folder)).toThrow('expected at most 4 MB of configuration, found 4.0 MB');
  const long = folderWith({ 'a.conf': '\n'.repeat(MAX_LINES_PER_FILE) });
  expect(() => configTexts(long)).toThrow('expected at most 10000 lines, found 10001');
});

test('a non-breaking space is reported with its line, but is allowed in free text', () => {
  const lines = ['maxmemory\u00a01gb', 'a =\u00a01', '\u00a0a = 1'];
  for (const line of lines) {
    const folder = folderWith({ 'a.conf': `# «\u00a0why\u00a0»\na = b c\u00a0d\n${line}\n` });
    expect(() => configTexts(folder)).toThrow(
      'a.conf line 3: expected a space, found a non-breaking',
    );
  }
});

test('a comment and a script keep the bytes of an unknown encoding', () => {
  const files = {
    'a.conf': Buffer.from('# Größe\na = 1 # für b\n', 'latin1'),
    'check.sh': Buffer.from('echo Köln\n', 'latin1'),
  };
  const texts = [...configTexts(folderWith(files))];
  expect(Object.fromEntries(texts.map(([name, text]) => [name, encodeText(text)]))).toEqual(files);
});

test('a file that only Blackstart reads must be in Unicode', () => {
  const folder = folderWith({ 'a.yaml': Buffer.from('a: 1\n# Größe\n', 'latin1') });
  expect(() => readText(join(folder, 'a.yaml'))).toThrow('a.yaml line 2: expected text in UTF-8');
});

test.each([
  ['compressed', gzipSync('a = 1\n')],
  ['UTF-16', Buffer.from('a = ü\n', 'utf16le')],
])('a file that is %s without a mark gets one message, which names that cause', (cause, bytes) => {
  const { problem } = readToEnd(() => configTexts(folderWith({ 'a.conf': bytes })));
  expect(problem?.message).toMatch(/^\S+a\.conf lines? [\d-]+: expected text, found [^\n]+$/);
  expect(problem?.hint).toContain(cause);
});

test('look-alike characters in all files are reported in one error, with their lines', () => {
  const folder = folderWith({
    '1.conf': '# “a” – b\na = 1\u200b\na =\u20092\nb\ufeff = 3\n',
    '2.conf': 'a = “0”\nb = ’x’\nc = "it’s – text"\n–m 64\n',
    '3.conf': 'a = 1\u001b[31m\n# \0\n',
    '4.conf': Buffer.from('a = 1\n# Größe\nb = ü\n', 'latin1'),
    'page.html': '“a” – b',
  });
  const words = [
    '1.conf lines 2-4: expected a space, found an invisible character (U+200B), a non-ASCII space (U+2009), an invisible character (U+FEFF)',
    `2.conf lines 1-2: expected " or ', found “ ” ’`,
    '2.conf line 4: expected -, found – (U+2013)',
    '3.conf lines 1-2: expected text, found a control character (U+001B), a NUL byte (U+0000)',
    '4.conf lines 2-3: expected text in UTF-8',
  ];
  expect(() => configTexts(folder)).toThrow(words.map((line) => join(folder, line)).join('\n'));
});
