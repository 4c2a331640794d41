import { expect } from 'vitest';
import { fails, noteOf, passes, test } from '../support/scenario-test.ts';
import { cephOpenstack, cephOpenstackImagesRemoved } from './openstack.ts';

test(
  'images, clones, snapshots and backups are intact after losses in Ceph',
  passes(cephOpenstack),
);

test(
  'the loss of an image damages its clones, and not their backups',
  fails(cephOpenstackImagesRemoved, ['lost-writes']),
  (report) =>
    expect(noteOf(report, 'lost-writes', 'backups')).toMatch(
      /\d image has wrong blocks(?:, (?:server disk|volume|snapshot) has wrong blocks)+(?:;|$)/,
    ),
);
