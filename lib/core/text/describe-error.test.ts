import { expect, test } from 'vitest';
import { UsageError } from '../errors/errors.ts';
import { describeError, printedErrorIn } from './describe-error.ts';

test('an expected error keeps its hint, and gets no stack', () => {
  const error = new UsageError('no such file', { hint: 'Name another.' });
  expect(describeError(error, 'run')).toEqual({
    code: 'USAGE',
    message: 'no such file',
    hint: 'Name another.',
  });
});

test('a stack has each cause once, and no property of an error', () => {
  const first = Object.assign(new TypeError('first'), { login: 'hunter2' });
  const both = new AggregateError([first, new RangeError('second', { cause: 'a text' })], 'both');
  first.cause = both;
  const { stack = '' } = describeError(new SuppressedError(new Error('undo'), both, 'top'), 'run');
  expect(stack.split('\n').filter((line) => !line.startsWith('    at '))).toEqual([
    'SuppressedError: top',
    'Caused by: AggregateError: both',
    'Caused by: TypeError: first',
    'Caused by: RangeError: second',
    'Caused by: a text',
    'Caused by: Error: undo',
  ]);
});

test('without a run, the hint has the stack instead of a command', () => {
  const { hint } = describeError(new TypeError('no port'));
  expect(hint).toMatch(/\nTypeError: no port\n +at .*describe-error\.test\.ts/);
  expect(hint).not.toContain('blackstart bundle');
});

test('a secret is masked before its line is cut', () => {
  const { stack } = describeError(new Error(`amqp://app:${'x'.repeat(2_000)}@mq`), 'run');
  expect(stack).toContain('Error: amqp://***@mq\n');
});

test.for([
  ['blackstart: a\n  next: b\n', 'blackstart: a\n  next: b'],
  ['blackstart: a\nstarting\nblackstart: b\n  at c', 'blackstart: b\n  at c'],
  ['image blackstart: built', undefined],
] as const)('the error in the output %j is %j', ([output, error]) => {
  expect(printedErrorIn(output)).toBe(error);
});
