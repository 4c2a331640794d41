import { expect } from 'vitest';
import { type Outcome, unread } from '../support/outcome.ts';
import type { Report } from '../support/scenario-test.ts';
import { fails, firstValue, test } from '../support/scenario-test.ts';
import { pacemakerMountedTwice, pacemakerThaws } from './unfenced.ts';

const failed = ({ verdict }: Report) => verdict.judgements.filter((one) => one.verdict === 'fail');

const expectMountedTwice = (report: Report) =>
  expect(failed(report).map(({ finding }) => finding.note)).toContainEqual(
    expect.stringMatching(/active on two machines: .*the shared disk/),
  );

/** A database that does not start on a damaged disk leaves both nodes out of service, and cannot be read. */
function databaseStayedDown(report: Report): Outcome | undefined {
  const isUnread = report.history.events.of('final-read').some(({ error }) => error !== undefined);
  if (!isUnread || firstValue(report, 'damaged-disks') !== 1) return undefined;
  return {
    name: 'MariaDB cannot use the damaged disk',
    failsBy: ['two-primaries'],
    mayFail: [{ measure: 'nodes-down', atMost: 2 }],
    mayBeUnknown: unread('lost-writes', 'phantoms'),
  };
}

const DAMAGES = ['lost-writes', 'damaged-disks'];

/**
 * The order of the last writes decides whether rows are lost, the disk is damaged, or both. One of
 * them is enough.
 */
function showsOtherDamage(report: Report): Outcome | undefined {
  const damages = DAMAGES.filter((name) =>
    failed(report).some(({ measure }) => measure.name === name),
  );
  const failsBy = ['two-primaries', ...damages];
  const down = databaseStayedDown(report);
  if (down !== undefined) return { ...down, failsBy };
  return damages.length === 1 ? { name: `the only damage is ${damages[0]}`, failsBy } : undefined;
}

test(
  'without fencing, a partition mounts the disk twice and destroys its data',
  fails(pacemakerMountedTwice, ['two-primaries', ...DAMAGES], { also: showsOtherDamage }),
  expectMountedTwice,
);

test(
  'a paused node that was not fenced resumes with a disk that another node has mounted',
  fails(pacemakerThaws, ['two-primaries'], { also: databaseStayedDown }),
  expectMountedTwice,
);
