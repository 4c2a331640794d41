import { expect } from 'vitest';
import { foundAfter } from '../support/grey-failures.ts';
import { fails, passes, test } from '../support/scenario-test.ts';
import { cephDiskFails, cephHalfIll, cephLongStall, cephStall } from './nightly.ts';

test('a stalled disk of one OSD blocks writes', passes(cephStall), (report) =>
  expect(foundAfter(report, 'rto.all', 1)).toBeGreaterThan(8_000),
);

test('no grey failure loses an object, or causes more downtime than it lasts', passes(cephHalfIll));

test(
  'an OSD with a stalled disk causes more downtime than a dead one',
  fails(cephLongStall, ['rto.all']),
);

test(
  'an OSD whose disk is full or fails exits, and causes no more downtime than a dead one',
  passes(cephDiskFails),
);
