import { expect, test } from 'vitest';
import { type Hello, inShard, lagObserver, observeAlone } from './status.ts';

const observe = (hello: Hello) => inShard(observeAlone(hello), hello);

test('the primary of a shard owns only that shard', () => {
  expect(observe({ setName: 'a', isWritablePrimary: true }).holds).toEqual(['a']);
});

test('the member of a shard is out of service if it knows no primary', () => {
  const secondary = { setName: 'a', secondary: true };
  expect(observe(secondary)).toHaveProperty('outside');
  expect(observe({ isWritablePrimary: false })).toHaveProperty('outside');
  expect(observe({ ...secondary, primary: 'a1:27017' })).not.toHaveProperty('outside');
});

test('a secondary that stays behind its primary lags, unless it is delayed', () => {
  let now = 0;
  const withLag = lagObserver({ now: () => now });
  const lags = (i: number, own: Hello) => {
    const hello = {
      setName: 'a',
      lastWrite: { opTime: { t: 1, ts: { t: 7, i } } },
      ...own,
    } as Hello;
    return withLag(observeAlone(hello), hello).state['lags'] === true;
  };
  const poll = () => [
    lags(2, { isWritablePrimary: true }),
    lags(2, { me: 'b', secondary: true }),
    lags(1, { me: 'c', secondary: true }),
    lags(1, { me: 'd', secondary: true, secondaryDelaySecs: 60 }),
  ];
  expect(poll()).not.toContain(true);
  now = 3_000;
  expect(poll()).toEqual([false, false, true, false]);
});
