import {
  noPhantoms,
  nothingCorrupt,
  nothingDiverged,
  nothingLost,
  twoPrimaries,
} from '../../lib/index.ts';

/** Every node has all acknowledged writes, and no others. */
export const dataIntact = [nothingLost, noPhantoms, nothingDiverged];

/** The data is intact, and there was no split brain. */
export const consistent = [...dataIntact, twoPrimaries.never];

/** The same for Ceph, whose objects also have their content checked. */
export const objectsConsistent = [
  nothingLost,
  nothingCorrupt,
  noPhantoms,
  nothingDiverged,
  twoPrimaries.never,
];
