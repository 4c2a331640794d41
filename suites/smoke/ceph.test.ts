import { expectCleanStart } from '../support/ceph.ts';
import { passes, test } from '../support/scenario-test.ts';
import { smokeCeph } from './scenarios.ts';

test(
  'Ceph recovers in time from a kill, a partition and a power cut, and loses no object',
  passes(smokeCeph),
  expectCleanStart,
);
