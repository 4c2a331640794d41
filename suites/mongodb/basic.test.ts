import { expect } from 'vitest';
import { loggedBy } from '../support/logs.ts';
import type { Report } from '../support/scenario-test.ts';
import { fails, passes, test } from '../support/scenario-test.ts';
import {
  mongodbMajority,
  mongodbRollback,
  mongodbSharded,
  mongodbShardedRollback,
} from './basic.ts';

const rolledBack = (report: Report) =>
  expect(loggedBy(report, /Rollback complete/)).toEqual(['mongodb-1']);

test('a replica set loses no majority write', passes(mongodbMajority));

test('writes with w: 1 are rolled back', fails(mongodbRollback, ['lost-writes']), rolledBack);

test('a sharded cluster loses no majority write', passes(mongodbSharded));

test(
  'a shard rolls back writes with w: 1',
  fails(mongodbShardedRollback, ['lost-writes']),
  rolledBack,
);
