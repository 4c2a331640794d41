import { expect } from 'vitest';
import type { Report } from '../lib/index.ts';
import { pacemakerMountedTwice, pacemakerThaws } from './pacemaker-unfenced.ts';
import { fails, firstValue, test } from './support/claims.ts';

const failed = ({ verdict }: Report) => verdict.judgements.filter((one) => one.verdict === 'fail');

const expectMountedTwice = (report: Report) =>
  expect(failed(report).map(({ finding }) => finding.note)).toContainEqual(
    expect.stringMatching(/held twice: .*the shared disk/),
  );

/** Who writes last decides whether rows are gone, the disk is found damaged, or both. One of them must be seen. */
function showsOneHarm(report: Report): boolean {
  expect(report.verdict.doubts).toEqual([]);
  return ['lost-writes', 'damaged-disks'].filter((name) => firstValue(report, name)).length === 1;
}

test(
  'without fencing a partition mounts the disk twice, and destroys what is on it',
  fails(pacemakerMountedTwice, ['two-primaries', 'lost-writes', 'damaged-disks'], {
    unless: showsOneHarm,
  }),
  expectMountedTwice,
);

test(
  'a frozen node that was not fenced wakes up with a disk that another one has mounted',
  fails(pacemakerThaws, ['two-primaries']),
  expectMountedTwice,
);
