import { expect, test } from 'vitest';
import { defaultMargin, describeMargin, formatMargin, parseMargin, withMargin } from './margin.ts';

const withNoise = { ...defaultMargin, allowsNoise: true } as const;

test('a quarter or a second, whichever is more', () => {
  expect([0, 1_000, 5_000, 20_000].map((time) => withMargin(defaultMargin, time))).toEqual([
    1_000, 2_000, 6_250, 25_000,
  ]);
  for (const margin of [defaultMargin, { share: 0, ms: 500 }]) {
    expect(withMargin(margin, Number.POSITIVE_INFINITY)).toBe(Number.POSITIVE_INFINITY);
  }
  expect(describeMargin(defaultMargin)).toBe('25 % or 1.00 s, whichever is more');
});

test.each([
  ['20%', { share: 0.2, ms: 0 }, '20 %'],
  ['1.5s', { share: 0, ms: 1_500 }, '1.50 s'],
  ['5 %, 250ms', { share: 0.05, ms: 250 }, '5 % or 250 ms, whichever is more'],
])('%s', (text, margin, words) => {
  expect(parseMargin(text)).toEqual(margin);
  expect(describeMargin(parseMargin(text))).toBe(words);
});

test('noise is allowed for only on request, and a formatted margin is parsed back unchanged', () => {
  expect(formatMargin(withNoise)).toBe('25%,1000ms,noise');
  for (const margin of [withNoise, defaultMargin, { share: 0, ms: 0 }]) {
    expect(parseMargin(formatMargin(margin))).toEqual(margin);
  }
});

test.each(['', '10', '10%,5%', '1s,500ms', '-5%', 'much'])("'%s' is refused", (text) => {
  expect(() => parseMargin(text)).toThrow(`found '${text}'`);
});
