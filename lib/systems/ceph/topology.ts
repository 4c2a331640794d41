import { z } from 'zod';
import { UsageError } from '../../core/errors/errors.ts';
import { named, type Target } from '../../core/model/target.ts';
import type { Topology } from '../../core/model/topology.ts';
import { fixtureFolder } from '../../core/package-folder.ts';
import { folder } from '../../core/schema/folder.ts';
import { recipe } from '../../core/schema/recipe.ts';
import { cephBlocks } from './clients/block.ts';
import { cephObjects } from './clients/objects.ts';
import { CEPH, CLIENT_MACHINE, osdOf } from './constants.ts';
import { formCeph, stopCeph } from './form.ts';
import { assertConfiguration, gatewayPlan, nodePlan } from './plan.ts';
import { cephRedundancy, watchCeph } from './watch.ts';

/** The nodes of the prebuilt cluster in images/ceph. Each has a monitor, a manager and an OSD. */
const NODES = [1, 2, 3];
const NAMES = NODES.map((number) => `${CEPH}-${number}`);

const optionsSchema = z.strictObject({
  size: z
    .int()
    .exactOptional()
    .describe('Copies of each object: 1 to 3, each on a different machine. Default: 3.'),
  minSize: z
    .int()
    .exactOptional()
    .describe('The fewest copies with which a placement group still serves I/O. Default: 2.'),
  config: folder
    .optional()
    .describe("Folder with the operator's ceph.conf. Default: fixtures/ceph."),
});

export type CephOptions = z.output<typeof optionsSchema>;

/**
 * Three machines, each with a monitor, a manager and an OSD, and a fourth machine, `ceph-client`,
 * that runs the clients. Targets such as all() and one() include the client machine. To target only
 * the cluster, use `cephNodes()`, role('primary') (the machine of the leading monitor) or
 * role('replica').
 */
export const ceph = recipe({ word: 'ceph', options: optionsSchema, make: cephCluster });

function cephCluster({ size = 3, minSize = 2, config }: CephOptions): Topology {
  assertCopies(size, minSize);
  const files = config ?? fixtureFolder(CEPH);
  assertConfiguration(files);
  return {
    name: CEPH,
    settings: { size, minSize, config: config ?? 'fixtures/ceph' },
    machines: [
      ...NAMES.map((name) => ({
        name,
        services: nodePlan({ config: files, number: osdOf(name) }),
      })),
      { name: CLIENT_MACHINE, services: [gatewayPlan(files)] },
    ],
    systems: [
      {
        name: CEPH,
        form: (machines, options) => formCeph(machines, { size, minSize }, options),
        stop: stopCeph,
        watch: watchCeph,
        redundancy: cephRedundancy,
        vocabularies: { objects: cephObjects(), block: cephBlocks() },
      },
    ],
  };
}

function assertCopies(size: number, minSize: number): void {
  if (!NODES.includes(size)) {
    throw new UsageError(`ceph size: expected 1, 2 or 3 copies, found ${size}`, {
      hint: 'Each copy is stored on a different machine, and there are three machines.',
    });
  }
  if (Number.isInteger(minSize) && minSize >= 1 && minSize <= size) return;
  throw new UsageError(`ceph minSize: expected 1 to ${size} (size), found ${minSize}`, {
    hint: 'With 3 copies use 2: one machine may fail, and every write still has two copies.',
  });
}

/** Targets the cluster's machines, without the client machine. */
export const cephNodes = (): Target => named(...NAMES);
