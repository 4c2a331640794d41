import { expect, test } from 'vitest';
import { openAppendedFile } from './appended-file.ts';
import { withBufferedWrites } from './buffered-writes.ts';

function gathering() {
  const writes: string[] = [];
  const file = withBufferedWrites({
    append: (text) => void writes.push(text),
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

test('a full disk is reported on closing', async () => {
  const file = withBufferedWrites(openAppendedFile('/dev/full', { flags: 'a' }));
  file.append('a');
  await expect(file[Symbol.asyncDispose]()).rejects.toThrow('ENOSPC');
});
