import { expect } from 'vitest';
import type { Outcome } from '../support/outcome.ts';
import type { Report } from '../support/scenario-test.ts';
import { fails, firstValue, test } from '../support/scenario-test.ts';
import { pacemakerMountedTwice, pacemakerThaws } from './unfenced.ts';

const failed = ({ verdict }: Report) => verdict.judgements.filter((one) => one.verdict === 'fail');

const expectMountedTwice = (report: Report) =>
  expect(failed(report).map(({ finding }) => finding.note)).toContainEqual(
    expect.stringMatching(/active on two machines: .*the shared disk/),
  );

/**
 * The order of the last writes decides whether rows are lost, the disk is damaged, or both. One of
 * them is enough.
 */
function showsOneKindOfDamage(report: Report): Outcome | undefined {
  const [damage, more] = ['lost-writes', 'damaged-disks'].filter((name) =>
    firstValue(report, name),
  );
  if (damage === undefined || more !== undefined) return undefined;
  return {
    name: `the only damage is ${damage}`,
    failsBy: ['two-primaries', damage],
    // A database on a damaged disk may not start, so it may stay down and be unreadable.
    ...(damage === 'damaged-disks' && {
      mayFail: [{ measure: 'nodes-down', atMost: 2 }],
      mayBeUnknown: /^lost-writes: no final read|^(phantoms|duplicates): no final read/,
    }),
  };
}

test(
  'without fencing, a partition mounts the disk twice and destroys its data',
  fails(pacemakerMountedTwice, ['two-primaries', 'lost-writes', 'damaged-disks'], {
    or: showsOneKindOfDamage,
  }),
  expectMountedTwice,
);

test(
  'a paused node that was not fenced resumes with a disk that another node has mounted',
  fails(pacemakerThaws, ['two-primaries']),
  expectMountedTwice,
);
