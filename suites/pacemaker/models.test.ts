import { expect } from 'vitest';
import { addressOwners } from '../support/pacemaker.ts';
import type { Report } from '../support/scenario-test.ts';
import { fails, passes, test } from '../support/scenario-test.ts';
import {
  pacemakerActiveActive,
  pacemakerActivePassive,
  pacemakerNPlus1,
  pacemakerNPlusM,
  pacemakerNTo1,
  pacemakerNToN,
} from './models.ts';

/** Where each service ran while node-1 and node-2 were down. */
const withoutTwo = (report: Report) =>
  report.history.header.workloads.map((_, index) => addressOwners(report, 2, index + 1).join());

/**
 * Asserts that the cluster survives the first loss, and that the second takes this service down.
 */
const expectSecondCosts = ({ verdict }: Report, workload: string) =>
  expect(
    verdict.judgements
      .filter((one) => one.verdict === 'fail')
      .map(({ finding }) => finding.subject),
  ).toEqual([{ faultIndex: 1, workload }]);

test(
  'active/passive survives one loss',
  fails(pacemakerActivePassive, ['longest-outage']),
  (report) => expectSecondCosts(report, 'service-1'),
);

test('active/active survives two losses', passes(pacemakerActiveActive), (report) =>
  expect(withoutTwo(report)).toEqual(['node-3', 'node-3', 'node-3']),
);

test(
  'N+1 has no spare for a second service, and keeps the first one on the spare',
  fails(pacemakerNPlus1, ['longest-outage']),
  (report) => {
    expectSecondCosts(report, 'service-2');
    expect(addressOwners(report, 'in the end')).toEqual(['node-3']);
  },
);

test('N+M has a spare for each service', passes(pacemakerNPlusM), (report) =>
  expect(withoutTwo(report).toSorted()).toEqual(['node-3', 'node-4']),
);

test('N-to-1 is N+1 with failback', fails(pacemakerNTo1, ['longest-outage']), (report) => {
  expectSecondCosts(report, 'service-2');
  expect(addressOwners(report, 'in the end')).toEqual(['node-1']);
});

test('N-to-N puts all services on the last node', passes(pacemakerNToN), (report) =>
  expect(withoutTwo(report)).toEqual(['node-3', 'node-3', 'node-3']),
);
