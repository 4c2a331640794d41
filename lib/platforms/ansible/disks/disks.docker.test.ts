import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { monotonicClock } from '../../../core/async/clock.ts';
import { silent } from '../../../core/async/progress.ts';
import { temporaryFolder } from '../../../core/testing/temporary-folder.ts';
import { faultsAndSteps } from '../../../faults/index.ts';
import { workingDisk } from '../../../model/cluster/disk.ts';
import type { MachineParts } from '../../../model/cluster/machine.ts';
import type { FaultContext, FaultSpec } from '../../../model/scenario/fault.ts';
import { findLeftovers } from '../../docker/cleanup/leftovers.ts';
import { ownedLoops } from '../../docker/cleanup/loop-devices.ts';
import { IMAGES_FOLDER } from '../../docker/images/built-in.ts';
import { setUp } from '../../docker/setup/set-up.ts';
import { BUSYBOX, type Guest } from '../machines/guest.ts';
import { LIST_DEVICES } from '../machines/testing/host-access.ts';
import { type LiteralOptions, literalGuests } from '../machines/testing/literal-guests.ts';
import { sh } from '../machines/testing/shell.ts';
import { recordState } from '../provisioning/await-state.ts';
import type { Provisioned } from '../provisioning/provision.ts';
import { restore } from '../provisioning/restore.ts';
import { refuseUdevUse } from './udev.ts';

const [XFS, PARTED, RAW] = ['/dev/vdb', '/dev/nvme0n1', '/dev/disk/by-id/wwn-0x5'];
const cleanUp = new AsyncDisposableStack();
let options: LiteralOptions;
let all: Awaited<ReturnType<typeof literalGuests>>;
let m1: Guest;
const parts = () => m1.machine as MachineParts;

beforeAll(async () => {
  const folder = join(import.meta.dirname, '..', 'machines', 'testing', 'docker-host');
  const images = ['machine', folder];
  const ready = await setUp({ images, folder: IMAGES_FOLDER, env: process.env, progress: silent });
  options = {
    ...ready,
    image: `image:${ready.images.get(folder)}`,
    addresses: ['10.9.0.11'],
    diskMiB: 1_024,
    disks: [XFS, PARTED, RAW].map((device) => ({ device, mib: 1_024 })),
  };
  all = await literalGuests({ ...options, needs: ['faulty-disks'] }, cleanUp);
  [m1] = all.guests as [Guest];
});

afterAll(() => cleanUp.disposeAsync());

/** Injects and heals a fault. Resolves to its proofs that do not hold, and to the output of a script that runs meanwhile. */
async function during(kind: string, settings: FaultSpec['settings'], script: string) {
  const fault = faultsAndSteps.find((one) => one.kind === kind)?.bind(settings);
  if (fault === undefined) throw new RangeError(kind);
  const machines = [{ ...m1.machine, services: [] }];
  const context: Partial<FaultContext> = { clock: monotonicClock, machines, services: [] };
  const active = await fault.inject(context as FaultContext);
  const proofs = await active.prove();
  const { output } = await m1.exec(['bash', '-c', script]);
  await fault.heal(context as FaultContext);
  await sh(m1, 'true');
  const open = [...proofs, ...(await active.proveHealed())].filter(({ holds }) => !holds);
  return { open, output: output.trim() };
}

async function powerCycle(meanwhile?: () => Promise<void>): Promise<void> {
  const { cacheLoss } = await parts().power.cut({ cache: { keptPercent: 0, seed: 1 } });
  expect(cacheLoss?.further?.size).toBe(3);
  await meanwhile?.();
  await parts().power.restore();
}

test('a fault on an unused disk is not proven', async () => {
  const { open } = await during('disk-stall', { device: RAW }, 'true');
  expect(open).toMatchObject([{ observed: 'its first MiB is blank' }]);
});

const LAYOUT =
  'lsblk --raw --noheadings -o NAME,TYPE,SIZE,FSTYPE,MOUNTPOINT | sort | sed "s, *$,,"';
const layout = `nvme0n1 disk 1G
nvme0n1p1 part 200M ext4 /srv/data/log
nvme0n1p2 part 100M ext4 /opt
sdb disk 1G
vdb disk 1G xfs /srv`;

test('the usual tools partition, format and mount the disks', async () => {
  await sh(
    m1,
    `printf ',10M\\n,10M\\n,10M\\n' | sfdisk ${PARTED}; test -b ${PARTED}p3
    parted -s ${PARTED} mklabel gpt mkpart log 1MiB 201MiB mkpart opt 201MiB 301MiB
    mkfs.xfs ${XFS}; mkfs.ext4 ${PARTED}p1; mkfs.ext4 -L opt ${PARTED}p2
    echo "${XFS} /srv xfs noatime,nofail 0 0
    UUID=$(blkid -s UUID -o value ${PARTED}p1) /srv/data/log ext4 nofail,X-mount.mkdir 0 2
    LABEL=opt /opt ext4 defaults 0 2" > /etc/fstab; mount -a
    echo raw | dd of=${RAW} conv=fsync`,
  );
  expect(await sh(m1, LAYOUT)).toBe(layout);
  await expect.poll(() => sh(m1, 'ls /dev/disk/by-uuid | wc -l')).toBe('3');
});

test('a container in the machine uses a folder and a raw disk', async () => {
  const output = await sh(
    m1,
    `tar cP ${BUSYBOX} | docker import - tools > /dev/null; echo file > /srv/kept
    docker run --rm --network none -v /srv:/srv:ro --device /dev/sdb tools ${BUSYBOX} head -qn1 /srv/kept /dev/sdb
    docker run --rm --network none --privileged -v /dev:/dev tools ${BUSYBOX} head -n1 ${RAW}`,
  );
  expect(output).toBe('file\nraw\nraw');
  // The later boots are faster without them.
  await sh(m1, 'systemctl disable docker containerd docker-registry chrony');
});

test('a machine reaches no other device', async () => {
  expect(await sh(m1, LIST_DEVICES)).toBe(
    'full net/tun null nvme0n1 nvme0n1p1 nvme0n1p2 pts/ptmx random sdb tty urandom vdb zero',
  );
  // A loop device of this test's own disk store.
  const other = ownedLoops().find(({ run, file }) => run === all.run && file.includes('+idle'));
  const refusal = (command: string) => sh(m1, `! ${command} 2>&1`);
  expect(await refusal(`mknod /dev/other b 7 ${other?.number}`)).toContain('not permitted');
  expect(await refusal('mount -o remount,bind,dev /opt')).toContain('permission denied');
  expect(await refusal('losetup --detach /dev/sdb')).toContain('Inappropriate ioctl');
});

const CONTENTS = `cat /srv/data/[ab] /srv/data/log/[ab] 2> /dev/null || true; head -c 8K ${RAW} | tr -d '\\0'`;

test('a power cut loses what was not flushed on each disk, and a boot mounts them', async () => {
  await sh(
    m1,
    `echo synced | tee /srv/data/{,log/}a; sync; echo unsynced | tee /srv/data/{,log/}b
    echo cached | dd of=${RAW} bs=4K seek=1 conv=sync oflag=direct`,
  );
  await powerCycle();
  expect(await sh(m1, `${LAYOUT}; ${CONTENTS}`)).toBe(`${layout}\nsynced\nsynced\nraw`);
});

test('what needs udev is refused by name, unlike tuning and the rules for other devices', async () => {
  const packaged = '/usr/lib/udev/rules.d/db.rules';
  const [rules, unit] = ['/etc/udev/rules.d/own.rules', '/usr/lib/systemd/system/own.service'];
  await sh(
    m1,
    `grep -q SYMLINK /lib/udev/rules.d/60-persistent-storage-dm.rules; mkdir -p /etc/udev/rules.d
    echo 'KERNEL=="sdb", ATTR{queue/scheduler}="none"' > ${rules}
    printf '[Service]\\nExecStart=true\\n[Unit]\\nWants=dev-sdb.device\\nAfter=dev-sdb.device\\n' > ${unit}
    echo 'ENV{ID_FS_LABEL_ENC}=="opt", KERNEL=="nvme*", GROUP="db"' > ${packaged}
    echo ${packaged} > /var/lib/dpkg/info/db.list; ln -s /dev/null /etc/udev/rules.d/db.rules
    timeout 20 systemctl start own`,
  );
  await refuseUdevUse(all);
  await sh(
    m1,
    `echo 'KERNEL=="sdb", OWNER="daemon"' >> ${rules}; echo Requires=dev-sdb.device >> ${unit}
    echo '/dev/sdb /mnt ext4 x-systemd.makefs' >> /etc/fstab`,
  );
  const refusal = await refuseUdevUse(all).catch((error: unknown) => error);
  await sh(m1, `rm ${rules} ${unit}; sed -i /makefs/d /etc/fstab; sync`);
  expect(refusal).toMatchObject({
    code: 'PROVISION',
    message: `a machine has no udev, but the project needs it on m1: x-systemd.makefs in /etc/fstab, OWNER="daemon" in ${rules}, Requires=dev-sdb.device in ${unit}`,
  });
  await sh(m1, 'rm /etc/udev/rules.d/db.rules');
  await expect(refuseUdevUse(all)).rejects.toThrow(`on m1: GROUP="db" in ${packaged}`);
});

/** Prints the places that take a write. */
const WRITABLE = `echo $(for file in /root/t /srv/t /opt/t /dev/sdb; do
  dd if=/dev/zero of=$file bs=8M seek=1 count=1 conv=fsync 2> /dev/null && echo $file; done; rm -f /{root,srv,opt}/t 2> /dev/null)`;

test.for([
  ['disk-full', {}, '/dev/sdb'],
  ['disk-full', { device: XFS }, '/root/t /opt/t /dev/sdb'],
  ['disk-error', { device: RAW, error: 'all' }, '/root/t /srv/t /opt/t'],
  ['disk-error', { device: XFS, error: 'write' }, '/root/t /opt/t /dev/sdb'],
  ['disk-read-only', { device: PARTED }, '/root/t /srv/t /dev/sdb'],
] as const)('%s with %o is proven, and spares %s', async ([kind, settings, output]) => {
  expect(await during(kind, settings, WRITABLE)).toEqual({ open: [], output });
  expect(await sh(m1, WRITABLE)).toBe('/root/t /srv/t /opt/t /dev/sdb');
});

test('a slow disk is slow for its machine', async () => {
  const settings = { device: RAW, delayMs: 50, kibPerSecond: null };
  const read = `TIMEFORMAT=%R; time dd if=${RAW} of=/dev/null count=20 iflag=direct status=none`;
  const { open, output } = await during('disk-slow', settings, read);
  expect(open).toEqual([]);
  expect(Number(output)).toBeGreaterThan(1);
});

test('saved disks boot beside their originals, and are not used if a mount is missing', async () => {
  const from = temporaryFolder({});
  await sh(m1, `mount ${XFS} /mnt`);
  const saved = { state: await recordState({ ...all, env: {} }, []) } as Provisioned;
  await all.save(from);
  await using clones = new AsyncDisposableStack();
  const clone = await literalGuests({ ...options, from }, clones);
  expect(await sh(clone.guests[0], `${LAYOUT}; ${CONTENTS}`)).toBe(
    `${layout}\nsynced\nsynced\nraw`,
  );
  await expect(
    restore({ ...clone, env: {} }, saved, { way: 'boot', reasons: [] }),
  ).rejects.toMatchObject({
    start: { way: 'image', reasons: ['after a boot, /mnt was not mounted on m1'] },
  });
});

test('a file on a further disk is copied while its machine runs, and replaced without power', async () => {
  const { power, disk } = parts();
  const { files } = disk.data;
  const id = '/srv/data/changing';
  await sh(m1, `echo old > ${id}`);
  expect(await files.list()).toContainEqual(expect.objectContaining({ id, isWritten: true }));
  await files.keep([id]);
  await sh(m1, `echo newer > ${id}`);
  await power.shutDown();
  await files.change(id, { older: true });
  await power.restore();
  expect(await sh(m1, `cat ${id}; findmnt -no SOURCE -T ${id}; rm ${id}; sync`)).toMatch(
    /^old\n\/dev\/(?!loop)/,
  );
});

test('a wipe erases the data folders on all disks and each raw disk, or one whole disk', async () => {
  const { disk } = parts();
  const wipe = (data?: Pick<typeof disk.data, 'exists' | 'erase'>) =>
    powerCycle(async () => {
      expect(await data?.exists()).toBe(true);
      await data?.erase();
      expect(await data?.exists()).toBe(false);
    });
  await wipe(disk.data);
  expect(await sh(m1, `${LAYOUT}; ${CONTENTS}; cat /srv/kept`)).toBe(`${layout}\nfile`);
  await wipe(disk.further?.[0]?.data);
  expect(await sh(m1, 'blkid -c /dev/null -o device | sort')).toBe(`${PARTED}p1\n${PARTED}p2`);
});

test('nothing is left of a machine that waits for a stalled disk', async () => {
  await parts().disk.further?.[1]?.turn({ ...workingDisk, delayMs: 3_600_000 });
  await sh(m1, "systemd-run sh -c 'touch /opt/waits; sync'");
  await cleanUp.disposeAsync();
  expect(await findLeftovers(options.docker, all.run)).toEqual([]);
});
