import { expect } from 'vitest';
import { fencedMachines } from '../support/pacemaker.ts';
import { passes, test } from '../support/scenario-test.ts';
import { pacemakerDatabase, pacemakerNfs } from './storage.ts';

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
