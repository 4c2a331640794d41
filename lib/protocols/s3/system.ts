import type { Observation } from '../../core/model/system.ts';
import { connectorOf } from '../connector.ts';
import { CONNECT_WITHIN_MS, type Members, type ProtocolSystem } from '../members.ts';
import { allUp } from '../polling.ts';
import { firstOf, serverOn } from '../servers.ts';
import { s3Bulk } from './bulk.ts';
import { s3Driver } from './driver.ts';
import { driveRedundancy, fetchDrives, fetchProduct } from './drives.ts';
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
    redundancy: (observations) => (seesDrives ? driveRedundancy : allUp)(observations),
    roles: [],
    bulk: s3Bulk(connector, bucket),
    dataModels: {
      objects: s3Objects(members, connector, bucket),
    },
  };
}
