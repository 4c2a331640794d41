import { expect } from 'vitest';
import { pacemakerDatabase, pacemakerNfs } from './pacemaker-storage.ts';
import { passes, test } from './support/claims.ts';
import { fencedMachines } from './support/pacemaker.ts';

test(
  'with fencing and a delay the disk is mounted once, and nothing is lost',
  passes(pacemakerDatabase),
  (report) => expect(fencedMachines(report)).toEqual(['node-2', 'node-1', 'node-2', 'node-1']),
);

test(
  'with fencing and a quorum device, an NFS disk is mounted once and nothing is lost',
  passes(pacemakerNfs),
  (report) => expect(fencedMachines(report)).toEqual(['node-2', 'node-1']),
);
