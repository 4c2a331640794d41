import { createHash } from 'node:crypto';
import { allAfterSettled } from '../../../core/async/all-after-settled.ts';
import { type Machine, serviceOf } from '../../../core/cluster/machine.ts';
import { HarnessError } from '../../../core/errors/errors.ts';
import { CEPH } from '../constants.ts';
import type { Copies } from '../form.ts';
import { BACKUP_ROOT } from './names.ts';

/** The share of the data that each pool is expected to hold. */
const SHARES = { volumes: 0.6, vms: 0.25, images: 0.15 };

const writes = (pool: string): string => `profile rbd pool=${pool}`;
const READS_IMAGES = 'profile rbd-read-only pool=images';

/** With `profile rbd` alone, the leader rejects a snapshot that was requested during its election. */
const MONITOR_RIGHTS = "profile rbd, allow command 'osd pool op unmanaged-snap'";

/** The rights of each user on the OSDs. */
const USERS = {
  glance: [writes('images')],
  cinder: [writes('volumes'), READS_IMAGES],
  'cinder-backup': [writes('backups')],
  nova: [writes('vms'), writes('volumes'), READS_IMAGES],
};

/** 100 placement groups for each OSD, divided by the copies, to the nearest power of two. */
export const placementGroups = (osds: number, size: number, share: number): number =>
  2 ** Math.round(Math.log2((100 * osds * share) / size));

/** A cephx key is a type, a time, a length and 16 bytes. Like the other test passwords, these are no secret. */
const keyOf = (user: string): string =>
  Buffer.concat([
    Buffer.from('010000000000000000001000', 'hex'),
    createHash('sha256').update(user).digest().subarray(0, 16),
  ]).toString('base64');

export const keyring: string = Object.entries(USERS)
  .map(
    ([user, osd]) =>
      `[client.${user}]\nkey = ${keyOf(user)}\ncaps mon = "${MONITOR_RIGHTS}"\ncaps osd = "${osd.join(', ')}"\n`,
  )
  .join('');

export interface PoolOptions extends Copies {
  /** The OSDs of the default root, and those of the backup host. */
  readonly osds: number;
  readonly backupOsds: number;
}

/** Creates the pools and the users with Ceph's own tools, unless they exist. */
export async function createPools(client: Machine, options: PoolOptions): Promise<void> {
  const { osds, backupOsds, size, minSize } = options;
  // The users are created last.
  if ((await serviceOf(client, CEPH).exec(['ceph', 'auth', 'get', 'client.nova'])).exitCode === 0)
    return;
  const groups = placementGroups(backupOsds, 1, 1);
  // The monitors publish the changes of one second together, so the pools are created in parallel.
  await allAfterSettled([
    ...Object.entries(SHARES).map(([pool, share]) =>
      run(client, [
        `ceph osd pool create ${pool} ${placementGroups(osds, size, share)} --size ${size}`,
        `ceph osd pool set ${pool} min_size ${minSize}`,
        `rbd pool init ${pool}`,
      ]),
    ),
    run(client, [
      'ceph config set mon mon_allow_pool_size_one true',
      `ceph osd crush rule create-replicated ${BACKUP_ROOT} ${BACKUP_ROOT} osd`,
      `ceph osd pool create backups ${groups} ${groups} replicated ${BACKUP_ROOT} --size 1`,
      'rbd pool init backups',
    ]),
  ]);
  await run(client, [`ceph auth import -i - <<'END'\n${keyring}END`]);
}

async function run(client: Machine, commands: readonly string[]): Promise<void> {
  const script = ['set -e', ...commands].join('\n');
  const { exitCode, output } = await serviceOf(client, CEPH).run({ script }, { withinMs: 120_000 });
  if (exitCode === 0) return;
  throw new HarnessError(
    'FORM',
    `Ceph did not create the pools of OpenStack: ${output.trim().slice(-300)}`,
    {
      hint: 'See the logs of the monitors in the folder of this run.',
    },
  );
}
