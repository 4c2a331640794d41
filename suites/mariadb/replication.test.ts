import { expect } from 'vitest';
import { loggedBy } from '../support/logs.ts';
import type { Report } from '../support/scenario-test.ts';
import { fails, firstValue, passes, test } from '../support/scenario-test.ts';
import {
  mariadbAfterCommitPromoted,
  mariadbAsyncPromoted,
  mariadbBinlogServer,
  mariadbFallbackPromoted,
  mariadbRestart,
  mariadbSemiSyncPromoted,
  mariadbTwoPrimaries,
} from './replication.ts';

/** The elements that a client read, and that no server has at the end. */
function readAndGone({ history: { events } }: Report) {
  const kept = new Set(events.of('final-read').flatMap(({ elements = [] }) => elements));
  const read = [...events.operations('set')].flatMap(({ answer }) =>
    Array.isArray(answer) ? answer : [],
  );
  return [...new Set(read)].filter((element) => !kept.has(element));
}

test('a primary that returns has lost nothing', passes(mariadbRestart));

test(
  'an asynchronous replica lacks the last writes',
  fails(mariadbAsyncPromoted, ['lost-writes']),
  (report) =>
    expect(loggedBy(report, /rebuilt mariadb-1 from a dump of mariadb-2/)).toHaveLength(1),
);

test(
  'a semi-synchronous replica has every write, and with after-sync all that was read',
  passes(mariadbSemiSyncPromoted),
  (report) => expect(readAndGone(report)).toEqual([]),
);

test(
  'with after-commit, clients read rows that the failover takes back',
  passes(mariadbAfterCommitPromoted),
  (report) => expect(readAndGone(report)).not.toEqual([]),
);

test(
  'after the fallback to asynchronous replication, a failover loses writes',
  fails(mariadbFallbackPromoted, ['lost-writes', 'async-fallback']),
  (report) => expect(firstValue(report, 'async-fallback')).toBeGreaterThan(2_000),
);

test('a binlog server has what the replica lacks', passes(mariadbBinlogServer));

test('two primaries exchange their writes afterwards', passes(mariadbTwoPrimaries));
