import { expect, test } from 'vitest';
import { describeChange } from './format-change.ts';
import { changedSettings, maskedSettings, settingsIn } from './settings.ts';

test('a disabled command is distinguished from a renamed one, whose new name is masked', () => {
  const before = 'rename-command CONFIG TOPSECRET\n';
  const after = 'rename-command CONFIG TOPSECRET2\nrename-command DEBUG ""\n';
  const read = (text: string) => settingsIn(new Map([['redis/redis.conf', text]]));
  const changed = maskedSettings(changedSettings(read(before), read(after)));
  expect(changed.map(describeChange)).toEqual([
    'renamed -> renamed (a different value)',
    'not set -> disabled',
  ]);
});

test('an empty value is shown as "" next to another value, and a line without a value as set', () => {
  const where = 'mine: wrapper';
  expect(describeChange({ where, before: '', after: 'nice' })).toBe('"" -> nice');
  expect(describeChange({ where, before: 'nice', after: '' })).toBe('nice -> ""');
  expect(describeChange({ where, before: undefined, after: '' })).toBe('not set -> set');
});
