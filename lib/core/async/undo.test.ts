import { expect, test } from 'vitest';
import { UndoStack } from './undo.ts';

test('undo actions run in reverse order, and each only once', async () => {
  const done: string[] = [];
  const undo = new UndoStack();
  const register = (name: string) => undo.defer(name, async () => done.push(name));
  register('a');
  const early = register('b');
  register('c');
  await early();
  await early();
  await undo.unwind();
  await undo.unwind();
  expect(done).toEqual(['b', 'c', 'a']);
});

test('a failed undo action does not stop the others, and is reported', async () => {
  const done: string[] = [];
  const undo = new UndoStack();
  undo.defer('first', async () => done.push('first'));
  undo.defer('second', async () => {
    throw new Error('stuck');
  });
  await expect(undo.unwind()).rejects.toThrow('some undo actions failed');
  expect(done).toEqual(['first']);
});

test('an undo action that failed when it ran early is tried again at the end', async () => {
  let tries = 0;
  const undo = new UndoStack();
  const early = undo.defer('flaky', async () => {
    tries += 1;
    if (tries === 1) throw new Error('not yet');
  });
  await expect(early()).rejects.toThrow('not yet');
  await undo.unwind();
  expect(tries).toBe(2);
});
