import { expect } from 'vitest';
import { loggedBy } from '../support/logs.ts';
import { fails, test } from '../support/scenario-test.ts';
import { mysqlAllOff, mysqlExpelled, mysqlMinority } from './basic.ts';

test('a minority blocks, and loses nothing', fails(mysqlMinority, ['rto.all']));

test('an expelled member stays out', fails(mysqlExpelled, ['rto.redundancy']), (report) =>
  expect(loggedBy(report, /expelled from the group/)).toContain('mysql-3'),
);

test(
  'after a power cut of all members, an operator’s bootstrap loses nothing',
  fails(mysqlAllOff, ['rto.all']),
  (report) => expect(loggedBy(report, /needed an operator: bootstrapped/)).toHaveLength(1),
);
