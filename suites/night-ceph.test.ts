import { expect } from 'vitest';
import { cephDiskFails, cephHalfIll, cephLongStall, cephStall } from './night-ceph.ts';
import { fails, passes, test } from './support/claims.ts';
import { foundAfter } from './support/half-ill.ts';

test('a stalled disk of one OSD holds up writes', passes(cephStall), (report) =>
  expect(foundAfter(report, 'rto.all', 1)).toBeGreaterThan(8_000),
);

test('no grey failure costs an object, or more than it lasts', passes(cephHalfIll));

test('an OSD whose disk stalls costs more than its death', fails(cephLongStall, ['rto.all']));

test('one whose disk is full or fails ends, and costs no more than that', passes(cephDiskFails));
