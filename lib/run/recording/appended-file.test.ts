import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { smallDisk } from '../../core/testing/small-disk.ts';
import { appendLines, openAppendedFile, withBufferedWrites } from './appended-file.ts';

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'blackstart-test-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

test('appends are written in call order, synced or not, and are complete when the file is closed', async () => {
  const path = join(folder, 'file');
  {
    await using file = openAppendedFile(path, { flags: 'ax' });
    file.append('1 ');
    const synced = file.appendAndSync('2 ');
    file.append('3');
    await synced;
    expect(readFileSync(path, 'utf8')).toMatch(/^1 2 /);
  }
  expect(readFileSync(path, 'utf8')).toBe('1 2 3');
});

test('a full disk is reported once, rejects each sync, and loses no line', async () => {
  const onFailure = vi.fn();
  const file = openAppendedFile('/dev/full', { flags: 'a', onFailure });
  await expect(file.appendAndSync('1\n')).rejects.toThrow('in /dev: the disk is full (ENOSPC)');
  file.append('2\n');
  await expect(file.appendAndSync('3\n')).rejects.toThrow('ENOSPC');
  await file[Symbol.asyncDispose]();
  expect(onFailure).toHaveBeenCalledOnce();
  expect(file.rest()).toBe('1\n2\n3\n');
});

test('a line is never glued to one that a crash has truncated', () => {
  const path = join(folder, 'file');
  writeFileSync(path, 'whole\nhal');
  appendLines(path, 'next\n');
  expect(readFileSync(path, 'utf8')).toBe('whole\nhal\nnext\n');
});

test('a disk that fills in the middle of a line leaves whole lines', async (context) => {
  const disk = smallDisk(context);
  const [shared, own] = [join(disk.path, 'shared'), join(disk.path, 'own')];
  const long = `${'x'.repeat(100_000)}\n`;
  for (const path of [shared, own]) appendLines(path, '1\n');
  disk.fill();
  expect(() => appendLines(shared, `2\n${long}`)).toThrow('ENOSPC');
  const file = openAppendedFile(own, { flags: 'a' });
  await expect(file.appendAndSync(`2\n${long}`)).rejects.toThrow('ENOSPC');
  file.append('4\n');
  for (const path of [shared, own]) expect(readFileSync(path, 'utf8')).toBe('1\n2\n');
  disk.free();
  await file[Symbol.asyncDispose]();
  expect([readFileSync(own, 'utf8'), file.rest()]).toEqual([`1\n2\n${long}4\n`, '']);
});

function gathering() {
  const writes: string[] = [];
  const file = withBufferedWrites({
    append: (text) => void writes.push(text),
    rest: () => '',
    appendAndSync: async (text) => void writes.push(`${text}, synced`),
    [Symbol.asyncDispose]: async () => void writes.push('closed'),
  });
  return { writes, file };
}

test('lines that arrive together are written at once, without an explicit flush', async () => {
  const { writes, file } = gathering();
  file.append('a');
  file.append('b');
  await expect.poll(() => writes).toEqual(['ab']);
});

test('a sync and closing flush the buffer in order', async () => {
  const { writes, file } = gathering();
  file.append('a');
  await file.appendAndSync('b');
  file.append('c');
  await file[Symbol.asyncDispose]();
  expect(writes).toEqual(['ab, synced', 'c', 'closed']);
});

test('a full disk is reported without a sync', async () => {
  const onFailure = vi.fn();
  await using file = withBufferedWrites(openAppendedFile('/dev/full', { flags: 'a', onFailure }));
  file.append('a');
  await expect.poll(() => onFailure).toHaveBeenCalled();
});
