import { expect } from 'vitest';
import { pacemakerMountedTwice, pacemakerThaws } from './pacemaker-unfenced.ts';
import { fails, test } from './support/claims.ts';

test(
  'without fencing a partition mounts the disk twice, and acknowledged rows are gone',
  fails(pacemakerMountedTwice, ['two-primaries', 'lost-writes']),
);

test(
  'a frozen node that was not fenced wakes up with a disk that another one has mounted',
  fails(pacemakerThaws, ['two-primaries']),
  ({ verdict }) => expect(verdict.judgements[0]?.finding.note).toContain('the shared disk'),
);
