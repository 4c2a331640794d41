import { expect, test } from 'vitest';
import { readServerFiles } from './parse.ts';

const said = (text: string) =>
  readServerFiles(new Map([['redis.conf', text]])).settings.map(({ value }) => value);

test('a setting that is empty by default is dropped, unless it resets an earlier value', () => {
  expect(said('notify-keyspace-events ""')).toEqual([]);
  expect(said('notify-keyspace-events Ex\nnotify-keyspace-events ""')).toEqual(['Ex', '']);
  // This resets Redis's default.
  expect(said('save ""')).toEqual(['']);
});
