import { defineChecks } from './checks.ts';
import { objectsChecks } from './objects.ts';
import { blockSchema, type ObjectsRecords, parseObjects } from './objects-records.ts';

/**
 * The checks for a block device. Each block is an object that is overwritten in place. A write that
 * was acknowledged without a flush counts as acknowledged: the client relied on it, so it is lost
 * if the cache is lost.
 */
export const block = defineChecks<ObjectsRecords>({
  dataModel: 'block',
  open: (history, workload) => parseObjects(history, workload, blockSchema),
  answers: objectsChecks,
});
