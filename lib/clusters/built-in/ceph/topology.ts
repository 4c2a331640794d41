import { z } from 'zod';
import { UsageError } from '../../../core/errors/errors.ts';
import { fixtureFolder } from '../../../core/package-folder.ts';
import { folder } from '../../../core/schema/folder.ts';
import { preloadMiB } from '../../../core/schema/preload.ts';
import { named, type Target } from '../../../model/scenario/target.ts';
import type { Topology } from '../../../model/scenario/topology.ts';
import { versionedRecipe } from '../../../model/scenario/versioned.ts';
import { cephBulk } from '../../../protocols/ceph/bulk.ts';
import { cephBlocks, cephObjects } from '../../../protocols/ceph/data-models.ts';
import { builtInAccess } from './clients/gateway.ts';
import { CEPH, CLIENT_MACHINE, cephVersions } from './constants.ts';
import { formCeph, stopCeph } from './form.ts';
import { withOpenstack } from './openstack/topology.ts';
import { assertConfiguration, gatewayPlan, nodePlan, OSD_SERVICES } from './plan.ts';
import { CEPH_STATES, cephRedundancy, watchCeph } from './watch.ts';

/** The nodes of the prebuilt cluster in images/ceph. Each has a monitor, a manager and an OSD. */
const NODES = [1, 2, 3];
const NAMES = NODES.map((number) => `${CEPH}-${number}`);

const optionsSchema = z.strictObject({
  hosts: z
    .int()
    .min(3)
    .max(8)
    .exactOptional()
    .describe(
      'The machines with OSDs: 3 to 8. The first three also have a monitor and a manager. Default: 3.',
    ),
  osdsPerHost: z
    .int()
    .min(1)
    .max(4)
    .exactOptional()
    .describe('The OSDs of each machine, 1 to 4: the services osd, osd-2 and so on. Default: 1.'),
  preloadMiB: preloadMiB('Objects in the pool', 300),
  size: z
    .int()
    .exactOptional()
    .describe('Copies of each object: 1 to 3, each on a different machine. Default: 3.'),
  minSize: z
    .int()
    .exactOptional()
    .describe('The fewest copies with which a placement group still serves I/O. Default: 2.'),
  openstack: z
    .boolean()
    .exactOptional()
    .describe(
      'Adds Glance and Cinder, the pools images, volumes and vms, and one more host for the pool backups. Default: false.',
    ),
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
export const ceph = versionedRecipe(cephVersions, {
  word: 'ceph',
  options: optionsSchema,
  make: cephCluster,
});

function cephCluster(options: CephOptions): Topology {
  const { hosts = NODES.length, osdsPerHost = 1, preloadMiB = 0 } = options;
  const { size = 3, minSize = 2, config } = options;
  assertCopies(size, minSize);
  const files = config ?? fixtureFolder(CEPH);
  assertConfiguration(files);
  const names = Array.from({ length: hosts }, (_, index) => `${CEPH}-${index + 1}`);
  const access = builtInAccess(osdsPerHost);
  const cluster: Topology = {
    name: CEPH,
    settings: {
      size,
      minSize,
      config: config ?? 'fixtures/ceph',
      ...(hosts * osdsPerHost > NODES.length && { hosts, osdsPerHost }),
      ...(preloadMiB > 0 && { preloadMiB }),
    },
    machines: [
      ...names.map((name, index) => ({
        name,
        services: nodePlan({ config: files, number: index + 1, osds: osdsPerHost }),
      })),
      { name: CLIENT_MACHINE, services: [gatewayPlan(files)] },
    ],
    systems: [
      {
        name: CEPH,
        form: (machines, how) => formCeph(machines, { size, minSize }, how),
        preloadMiB,
        bulk: cephBulk(access, (machine) => names.includes(machine)),
        stop: stopCeph,
        parts: { nodes: OSD_SERVICES },
        watch: watchCeph,
        states: CEPH_STATES,
        redundancy: cephRedundancy,
        dataModels: { objects: cephObjects(access), block: cephBlocks(access) },
      },
    ],
  };
  if (options.openstack !== true) return cluster;
  return withOpenstack(cluster, { hosts, osds: hosts * osdsPerHost, size, minSize, config: files });
}

function assertCopies(size: number, minSize: number): void {
  if (!NODES.includes(size)) {
    throw new UsageError(`ceph size: expected 1, 2 or 3 copies, found ${size}`, {
      hint: 'Each copy is stored on a different machine, and the pool has at most three.',
    });
  }
  if (Number.isInteger(minSize) && minSize >= 1 && minSize <= size) return;
  throw new UsageError(`ceph minSize: expected 1 to ${size} (size), found ${minSize}`, {
    hint: 'With 3 copies use 2: one machine may fail, and every write still has two copies.',
  });
}

/** Targets the three machines that have a monitor. */
export const cephNodes = (): Target => named(...NAMES);
