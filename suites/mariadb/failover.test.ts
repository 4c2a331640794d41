import { expect } from 'vitest';
import { seconds } from '../../lib/index.ts';
import { loggedBy } from '../support/logs.ts';
import type { Outcome } from '../support/outcome.ts';
import type { Report } from '../support/scenario-test.ts';
import { fails, passes, test } from '../support/scenario-test.ts';
import {
  MHA_MS,
  mariadbKeepalivedPartition,
  mariadbKeepalivedPower,
  mariadbKeepalivedTwoPrimaries,
  mariadbMhaIsolated,
  mariadbMhaKill,
  mariadbMhaNoSecondCheck,
  mariadbMhaPower,
  mariadbMhaSecondCheck,
} from './failover.ts';

const failedOver = (report: Report) =>
  expect(loggedBy(report, /failover to .* completed successfully/)).toEqual(['manager']);

test(
  'MHA loses nothing if it reaches the dead primary’s machine',
  passes(mariadbMhaKill),
  failedOver,
);

/**
 * If a replica lacks the last transaction, MHA applies it there as a client. That commit waits for a
 * replica of its own, until rpl_semi_sync_master_timeout ends after 10 s (docs/reference/systems/mariadb.md).
 */
function aReplicaWasBehind(report: Report): Outcome | undefined {
  const signs = [/Need to get diffs from the latest slave/, /Timeout waiting for reply of binlog/];
  if (signs.some((sign) => loggedBy(report, sign).length === 0)) return undefined;
  return {
    name: 'a replica was behind, and its recovery waited for the semi-synchronous timeout',
    failsBy: [],
    mayFail: [{ measure: 'rto.all', atMost: MHA_MS + seconds(10) }],
  };
}

test(
  'MHA loses nothing with semi-synchronous replication',
  passes(mariadbMhaPower, { also: aReplicaWasBehind }),
  failedOver,
);

test(
  'MHA loses the writes of an asynchronous primary that is cut off',
  fails(mariadbMhaIsolated, ['lost-writes', 'two-primaries']),
);

test(
  'without a second check, a manager that is cut off causes a split brain',
  fails(mariadbMhaNoSecondCheck, ['lost-writes', 'two-primaries']),
  failedOver,
);

test('with a second check, it does not', passes(mariadbMhaSecondCheck), (report) =>
  expect(loggedBy(report, /Master is reachable from/)).toEqual(['manager']),
);

test('keepalived loses nothing in a power cut with semi-sync', passes(mariadbKeepalivedPower));

test(
  'keepalived causes a split brain in a partition',
  fails(mariadbKeepalivedPartition, ['lost-writes', 'two-primaries']),
);

test('one of two primaries returns by itself', passes(mariadbKeepalivedTwoPrimaries));
