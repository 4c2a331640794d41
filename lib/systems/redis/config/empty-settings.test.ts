import { expect, test } from 'vitest';
import { readServerFiles } from './parse.ts';

const output = (text: string) =>
  readServerFiles(new Map([['redis.conf', text]])).settings.map(({ value }) => value);

test('a setting that is empty by default is dropped, unless it resets an earlier value', () => {
  expect(output('notify-keyspace-events ""')).toEqual([]);
  expect(output('notify-keyspace-events Ex\nnotify-keyspace-events ""')).toEqual(['Ex', '']);
  // This resets Redis's default.
  expect(output('save ""')).toEqual(['']);
});
