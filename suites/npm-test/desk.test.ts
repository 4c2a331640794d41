import { expect, test } from 'vitest';
import { askDesk } from './ask-desk.ts';
import { openDesk } from './desk.ts';

const claim = {
  name: 'a claim',
  rank: 0,
  expectedMs: 60_000,
  alone: true,
  demand: 0.5,
} as const;

test.concurrent('a claim begins when the one before it has given its turn back', async () => {
  await using desk = await openDesk({ endsAt: Infinity, carried: 1.5 });
  const first = await askDesk(desk.address, claim);
  const order: string[] = [first.answer];
  const second = askDesk(desk.address, claim).then((turn) => {
    order.push('second');
    return turn;
  });
  // Two more looks of the desk.
  await new Promise((resolve) => setTimeout(resolve, 2_200));
  expect(order).toEqual(['begin']);
  first[Symbol.dispose]();
  using turn = await second;
  expect(turn.answer).toBe('begin');
});

test.concurrent('a claim that would end after the limit does not begin', async () => {
  await using desk = await openDesk({ endsAt: Date.now() + 30_000, carried: 1.5 });
  using long = await askDesk(desk.address, claim);
  expect(long.answer).toBe('too late');
  using short = await askDesk(desk.address, { ...claim, expectedMs: 5_000 });
  expect(short.answer).toBe('begin');
});

test.concurrent('a claim for which there is no room begins when the times of the one before it are taken', async () => {
  await using desk = await openDesk({ endsAt: Infinity, carried: 1.5 });
  using first = await askDesk(desk.address, { ...claim, alone: false });
  first.measured();
  using second = await askDesk(desk.address, { ...claim, alone: false, demand: 1.3 });
  expect(second.answer).toBe('begin');
});
