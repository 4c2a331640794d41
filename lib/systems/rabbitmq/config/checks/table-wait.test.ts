import { expect, test } from 'vitest';
import { readRabbitmqFiles } from '../parse.ts';
import { shortTableWait } from './table-wait.ts';

const wordsOf = (...lines: readonly string[]) =>
  shortTableWait(readRabbitmqFiles(new Map([['rabbitmq.conf', lines.join('\n')]])).settings).map(
    ({ words }) => words,
  );

test('a wait for other nodes that was meant in seconds is reported as too short', () => {
  expect(wordsOf('mnesia_table_loading_retry_timeout = 30')).toEqual([
    expect.stringContaining('waits 0.3 s for the other nodes'),
  ]);
  expect(wordsOf('mnesia_table_loading_retry_timeout = 30000')).toEqual([]);
  expect(wordsOf('mnesia_table_loading_retry_limit = 1')).toEqual([]);
  expect(wordsOf('heartbeat = 1')).toEqual([]);
});
