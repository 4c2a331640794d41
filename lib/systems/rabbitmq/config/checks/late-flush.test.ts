import { expect, test } from 'vitest';
import { readRabbitmqFiles } from '../parse.ts';
import { rabbitmqCaveats } from '../warnings.ts';

const wordsFor = (term: string) => {
  const texts = new Map([['advanced.config', `[{ra, [{${term}}]}].`]]);
  return rabbitmqCaveats(readRabbitmqFiles(texts).settings).map(({ words }) => words);
};

test.each(['wal_write_strategy, sync_after_notify', 'wal_sync_method, none'])(
  'with %s a confirmed message may not be on disk',
  (term) => {
    expect(wordsFor(term)).toEqual([expect.stringContaining('before they are on disk')]);
  },
);

test.each(['wal_write_strategy, default', 'wal_sync_method, datasync'])('%s is safe', (term) => {
  expect(wordsFor(term)).toEqual([]);
});
