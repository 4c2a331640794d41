import { z } from 'zod';
import { parseJsonAnswer } from '../../core/errors/unreadable-answer.ts';
import { sum } from '../../core/lists.ts';
import { anyValueOf, type Observation, type Redundancy } from '../../model/scenario/system.ts';
import { connectorOf } from '../connector.ts';
import { CONNECT_WITHIN_MS, type Members, type ProtocolSystem } from '../members.ts';
import { allUp } from '../polling.ts';
import { firstOf, serverOn } from '../servers.ts';
import { s3Bulk } from './bulk.ts';
import { type S3Connection, s3Driver } from './driver.ts';
import { s3Objects } from './objects.ts';
import type { S3Options } from './options.ts';

const UP: Observation = { reachable: true, role: 'none', members: [], state: {} };

/** An object store in which every node serves every object. */
export function s3System(members: Members, options: S3Options): ProtocolSystem {
  const { name, nodes, credential } = members;
  const connector = connectorOf(members, s3Driver(members, options));
  const watchDrives = connector.watch(async (open) => ({ ...UP, ...(await fetchDrives(open)) }));
  // A node that waits for a silent peer is slow to report its drives, but is not down.
  const watchPort = connector.watch(async ({ http }) => {
    await http.ask({ method: 'OPTIONS', path: '/' }, CONNECT_WITHIN_MS);
    return UP;
  });
  const bucket = options.bucket && credential(options.bucket);
  let seesDrives = false;
  return {
    logIn: connector.logIn,
    inspect: async (machines) => {
      seesDrives ||= await connector.use(firstOf(nodes), firstOf(machines), fetchDrives).then(
        () => true,
        () => false,
      );
    },
    product: (machine) => connector.use(serverOn(nodes, machine), machine, fetchProduct),
    notes: () =>
      seesDrives
        ? []
        : [
            `the redundancy of ${name} is unknown; only MinIO reports it, to a user with admin:StorageInfo`,
          ],
    watch: (machine) => {
      const [port, drives] = [watchPort(machine), watchDrives(machine)];
      return {
        observe: async () => {
          const [own, seen] = await Promise.all([
            port.observe(),
            seesDrives ? drives.observe() : UP,
          ]);
          return { ...own, ...seen, reachable: own.reachable };
        },
        [Symbol.asyncDispose]: async () => {
          await Promise.all([port, drives].map((one) => one[Symbol.asyncDispose]()));
        },
      };
    },
    minPollIntervalMs: 500,
    states: anyValueOf('drives', 'healthyDrives'),
    redundancy: (observations) => (seesDrives ? driveRedundancy : allUp)(observations),
    roles: [],
    bulk: s3Bulk(connector, bucket),
    dataModels: {
      objects: s3Objects(members, connector, bucket),
    },
  };
}

const storageSchema = z.object({
  Disks: z
    .array(
      z.object({
        state: z.string().optional(),
        healing: z.boolean().optional(),
        heal_info: z.object({ items_healed: z.number().optional() }).nullish(),
      }),
    )
    .nullable(),
});

/** The drives of a MinIO cluster, as one node reaches them. Its admin API takes the signed request for an object. */
async function fetchDrives({
  s3,
}: S3Connection): Promise<Pick<Observation, 'state' | 'catchingUp'>> {
  const { Body } = await s3.getObject({ Bucket: 'minio', Key: 'admin/v3/storageinfo' });
  const text = (await Body?.transformToString()) ?? '';
  // Go writes an empty list as null.
  const Disks = parseJsonAnswer('/minio/admin/v3/storageinfo', text, storageSchema).Disks ?? [];
  const healthy = Disks.filter(({ state, healing }) => state === 'ok' && !healing);
  const catchingUp = sum(Disks, (one) => one.heal_info?.items_healed ?? 0);
  return {
    ...(catchingUp > 0 && { catchingUp }),
    state: { drives: Disks.length, healthyDrives: healthy.length },
  };
}

const infoSchema = z.object({ servers: z.array(z.object({ version: z.string().optional() })) });

async function fetchProduct({ s3 }: S3Connection): Promise<string> {
  const { Body } = await s3.getObject({ Bucket: 'minio', Key: 'admin/v3/info' });
  const { servers } = infoSchema.parse(JSON.parse((await Body?.transformToString()) ?? ''));
  return `MinIO ${[...new Set(servers.flatMap(({ version }) => version || []))].join(' and ')}`;
}

/** Full if every node reaches every drive, and none is being healed. */
function driveRedundancy(observations: ReadonlyMap<string, Observation>): Redundancy {
  const { full, detail } = allUp(observations);
  if (!full) return { full, detail };
  const drives = Math.max(
    ...[...observations.values()].map(({ state }) => Number(state['drives'] ?? 0)),
  );
  for (const [name, { state }] of observations) {
    const healthy = state['healthyDrives'];
    if (!healthy) return { full: false, detail: `${name} reports no healthy drive` };
    if (healthy !== drives)
      return { full: false, detail: `${name} reports ${healthy} of ${drives} drives as healthy` };
  }
  return { full, detail: `${drives} of ${drives} drives are healthy` };
}
