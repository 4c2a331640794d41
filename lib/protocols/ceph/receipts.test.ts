import { expect, test } from 'vitest';
import { Receipts } from './receipts.ts';

const acknowledged = async (): Promise<void> => undefined;
const unanswered = (): Promise<void> => new Promise(() => undefined);

test('only an acknowledged write is lost if its receipt is missing', async () => {
  const receipts = new Receipts();
  await receipts.write(5, 0, acknowledged);
  void receipts.write(5, 1, unanswered);
  await receipts.write(5, 2, acknowledged);
  expect(receipts.elementsOf([[5, 2, [0, 2]]])).toEqual([[5, 2]]);
  expect(receipts.elementsOf([[5, 2, [2]]])).toEqual([[5, 2, [0]]]);
});

test.for([
  ['was acknowledged', acknowledged],
  ['may come later', unanswered],
] as const)('a deletion that %s hides no loss', async ([, send]) => {
  const receipts = new Receipts();
  await receipts.write(5, 0, acknowledged);
  void receipts.delete(5, send);
  expect(receipts.elementsOf([[5, null, [0]]])).toEqual([]);
  expect(receipts.elementsOf([])).toEqual([[5, null, [0]]]);
  await receipts.write(5, 1, acknowledged);
  await receipts.write(5, 2, acknowledged);
  expect(receipts.elementsOf([[5, 2, [2]]])).toEqual([[5, 2, [0, 1]]]);
});
