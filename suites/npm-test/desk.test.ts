import { expect, test } from 'vitest';
import { askDesk } from './ask-desk.ts';
import { openDesk } from './desk.ts';

const claim = {
  name: 'a claim',
  rank: 0,
  expectedMs: 60_000,
  alone: true,
  demand: 'heavy',
} as const;

test('a claim begins when the one before it has given its turn back', async () => {
  await using desk = await openDesk({ endsAt: Infinity, lookEveryMs: 20 });
  const first = await askDesk(desk.address, claim);
  const order: string[] = [first.answer];
  const second = askDesk(desk.address, claim).then((turn) => {
    order.push('second');
    return turn;
  });
  // Ten more looks of the desk.
  await new Promise((resolve) => setTimeout(resolve, 200));
  expect(order).toEqual(['begin']);
  first[Symbol.dispose]();
  using turn = await second;
  expect(turn.answer).toBe('begin');
});

test('a claim that would end after the limit does not begin', async () => {
  await using desk = await openDesk({ endsAt: Date.now() + 30_000, lookEveryMs: 20 });
  using long = await askDesk(desk.address, claim);
  expect(long.answer).toBe('too late');
  using short = await askDesk(desk.address, { ...claim, expectedMs: 5_000 });
  expect(short.answer).toBe('begin');
});
