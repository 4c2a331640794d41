import { expect } from 'vitest';
import type { Report } from '../../lib/index.ts';
import { loggedBy } from '../support/logs.ts';
import { fails, passes, test } from '../support/scenario-test.ts';
import {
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

test('MHA loses nothing with semi-synchronous replication', passes(mariadbMhaPower), failedOver);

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
