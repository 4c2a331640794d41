import { expect, test } from 'vitest';
import { readMemcachedFiles } from '../parse.ts';
import { ignoredLines } from './ignored-lines.ts';

const found = (text: string) =>
  ignoredLines(readMemcachedFiles(new Map([['memcached.conf', text]])).settings);

test('a command line in place of options is reported', () => {
  expect(found('/usr/bin/memcached -m 512 -c 4096')).toHaveLength(1);
  expect(found('-m 512\nlogfile /var/log/memcached.log\n# a remark')).toEqual([]);
  expect(found('PORT="11211"\nOPTIONS="-l 10.0.0.1"')).toEqual([]);
});
