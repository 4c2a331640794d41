import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { monotonicClock } from '../../../core/async/clock.ts';
import { silent } from '../../../core/async/progress.ts';
import { temporaryFolder } from '../../../core/testing/temporary-folder.ts';
import { probeConnectivity } from '../../../faults/network/connectivity.ts';
import { workingDisk } from '../../../model/cluster/disk.ts';
import type { MachineParts } from '../../../model/cluster/machine.ts';
import { IMAGES_FOLDER } from '../../docker/images/built-in.ts';
import { type Ready, setUp } from '../../docker/setup/set-up.ts';
import { BUSYBOX, type Guest } from './guest.ts';
import type { Guests } from './start-guests.ts';
import { LIST_DEVICES, LIST_WRITABLE, ofHost } from './testing/host-access.ts';
import { literalGuests } from './testing/literal-guests.ts';
import { sh } from './testing/shell.ts';

const addresses = ['10.9.0.11', '10.9.0.12', '10.9.1.13'];
const cleanUp = new AsyncDisposableStack();
let ready: Ready;
let all: Guests;
let m1: Guest;
let m2: Guest;
let m3: Guest;
const parts = ({ machine }: Guest) => machine as MachineParts;

const APP = `printf '[Service]\\nExecStart=sleep infinity\\nProtectSystem=full\\n[Install]\\nWantedBy=multi-user.target' > /etc/systemd/system/app.service`;
const APP_STATE = 'systemctl is-active app || true';
const BOOT_ID = 'cat /proc/sys/kernel/random/boot_id';

beforeAll(async () => {
  ready = await setUp({
    images: ['machine', 'host'],
    folder: IMAGES_FOLDER,
    env: process.env,
    progress: silent,
  });
  all = await literalGuests(
    { ...ready, addresses, needs: ['faulty-disks', 'skewable-clock'] },
    cleanUp,
  );
  [m1, m2, m3] = all.guests as [Guest, Guest, Guest];
  await sh(
    m1,
    `${APP}; systemctl enable --now app; echo net.ipv4.tcp_retries2=7 > /etc/sysctl.d/app.conf; sync -f /`,
  );
  await sh(m2, `${APP}; sync -f /`);
});

afterAll(() => cleanUp.disposeAsync());

test('a machine forwards no packets, although the Docker host does', async () => {
  expect(await sh(m1, 'sysctl -n net.ipv4.ip_forward net.ipv4.conf.eth0.forwarding')).toBe('0\n0');
});

test('each machine is a server of its own', async () => {
  expect(await sh(m1, 'systemctl is-system-running; cat /proc/1/comm; hostname --fqdn')).toBe(
    'running\nsystemd\nm1.example.test',
  );
  const own = `cat /etc/machine-id; ${BOOT_ID}; cut -d' ' -f2 /etc/ssh/ssh_host_ed25519_key.pub`;
  const lines = (await Promise.all(all.guests.map((one) => sh(one, own)))).flatMap((one) =>
    one.split('\n'),
  );
  expect(new Set(lines).size).toBe(9);
  expect(await sh(m1, 'ssh-keyscan -T 60 -t ed25519 m3')).toContain(lines[8]);
});

test('a command runs in a network namespace that the machine has made', async () => {
  expect(await sh(m3, 'ip netns add own; ip netns exec own cat /sys/class/net/lo/operstate')).toBe(
    'down',
  );
});

test('a machine has no device, sysctl or cgroup of the host', async () => {
  expect(await sh(m1, LIST_DEVICES)).toBe('full net/tun null pts/ptmx random tty urandom zero');
  const writeBack = (key: string) =>
    sh(m1, `value=$(< /proc/sys/${key}); echo $value > /proc/sys/${key} || true`);
  expect(await writeBack('vm/swappiness')).toContain('Permission denied');
  expect(await writeBack('net/ipv4/ip_forward')).toBe('');
  expect(ofHost(await sh(m1, LIST_WRITABLE))).toEqual([]);
  // Its trees begin below its own container, so they have neither the host's root nor another machine.
  expect(
    await sh(m3, 'find /sys/fs/cgroup -name release_agent -o -name app.service -o -name guest'),
  ).toBe('');
  expect(await sh(m1, 'find /sys/fs/cgroup -name app.service')).not.toBe('');
});

const SET_VOLATILE = `touch /run/mark /dev/shm/mark; sysctl net.ipv4.ip_nonlocal_bind=1; nft add table inet own
  ip address add 10.9.0.100/32 dev eth0; ip route add 10.8.0.0/24 dev eth0; hostname other`;
const VOLATILE = `find /run /dev/shm -name mark; sysctl net.ipv4.ip_nonlocal_bind; nft list tables; hostname -I; ip route; hostname`;

test('only what was synced survives a power cut', async () => {
  const before = await sh(m1, VOLATILE);
  await sh(
    m1,
    `${SET_VOLATILE}; echo synced > /etc/a; sync -f /; echo unsynced > /etc/b; echo 1 > $(find /sys/fs/cgroup -path '*/app.service/cgroup.freeze')`,
  );
  await parts(m1).power.cut({ cache: { keptPercent: 0, seed: 1 } });
  await expect(m1.exec(['true'])).rejects.toThrow('is not running');
  await parts(m1).power.restore();
  expect(await sh(m1, VOLATILE)).toBe(before);
  expect(await sh(m1, `cat /etc/[ab]; sysctl -n net.ipv4.tcp_retries2; ${APP_STATE}`)).toBe(
    'synced\n7\nactive',
  );
});

test.for([
  ['a command', 'sync'],
  ['a static program in a unit', `systemd-run --quiet --wait ${BUSYBOX} sync`],
] as const)('the sync of %s flushes only its own machine', async ([, sync]) => {
  await sh(m2, 'rm -f /etc/e; sync -f /; echo written > /etc/e');
  await sh(m3, `rm -f /etc/e; sync -f /; echo written > /etc/e; ${sync}`);
  const afterCut = async (guest: Guest): Promise<string> => {
    await parts(guest).power.cut({ cache: { keptPercent: 0, seed: 1 } });
    await parts(guest).power.restore();
    return sh(guest, 'touch /etc/e; cat /etc/e');
  };
  expect(await Promise.all([m2, m3].map(afterCut))).toEqual(['', 'written']);
});

test('a boot applies the options of /dev/shm in /etc/fstab', async () => {
  await sh(m2, 'echo tmpfs /dev/shm tmpfs nosuid,noexec 0 0 >> /etc/fstab; sync');
  await parts(m2).power.cut();
  await parts(m2).power.restore();
  expect(await sh(m2, 'findmnt /dev/shm')).toContain('noexec');
});

test('a link comes up again with its static routes and IPv6 addresses', async () => {
  await sh(
    m2,
    `ip address add fd00:9::2/64 dev eth0; ip route add fd00:8::/64 via fd00:9::1
    ip route add 10.7.0.1 dev eth0; ip route add default via 10.7.0.1 table 100
    ip route add 10.6.0.0/24 nexthop via 10.7.0.1 nexthop via 10.9.0.11`,
  );
  const show = "ip route show table all | grep -v 'table local' | sed 's/ linkdown//' | sort";
  const before = await sh(m2, show);
  const { network } = m2.machine;
  await network?.impose('flap', { kind: 'link-down' });
  expect(await sh(m2, show)).toBe('');
  await network?.lift('flap');
  await expect.poll(() => sh(m2, show), { timeout: 20_000 }).toBe(before);
  await parts(m2).power.cut();
  await parts(m2).power.restore();
});

test('a reboot from inside keeps all files, and nothing else', async () => {
  const [before, id] = [await sh(m1, VOLATILE), await sh(m1, BOOT_ID)];
  const openShell = m1.exec(['sleep', 'infinity']);
  const events: string[] = [];
  m1.onPower({ booted: async () => void events.push('booted'), ending: (how) => events.push(how) });
  await sh(
    m1,
    `${SET_VOLATILE}; echo unsynced > /etc/c; systemd-run sh -c 'sleep 1; shutdown -r now'`,
  );
  await expect.poll(() => events, { timeout: 120_000 }).toEqual(['shutdown', 'booted']);
  expect((await openShell).exitCode).toBe(137);
  expect(await sh(m1, `${VOLATILE}; cat /etc/c`)).toBe(`${before}\nunsynced`);
  expect(await sh(m1, BOOT_ID)).not.toBe(id);
});

test('a shutdown stops the units, a boot can leave them stopped, and other faults outlast it', async () => {
  const { power, clock, network, interfaces } = parts(m1);
  await clock.skew({ jumpMs: 36_000_000, drift: 0 });
  await network.impose('down', { kind: 'link-down' });
  await power.shutDown();
  await power.restore({ services: 'stopped' });
  expect(await sh(m1, 'journalctl -b -1 -u app')).toContain('Stopped');
  expect(await sh(m1, `${APP_STATE}; systemctl start app; ${APP_STATE}`)).toBe('inactive\nactive');
  const seconds = Number(
    await sh(m1, `systemd-run --quiet --wait sh -c 'date +%s > /run/now'; cat /run/now`),
  );
  expect((seconds - Date.now() / 1_000) / 3_600).toBeCloseTo(10, 1);
  expect(await interfaces.isLinkUp()).toBe(false);
  await clock.skew(undefined);
  await network.lift('down');
});

test('a partition is observed although a machine’s firewall drops everything', async () => {
  const observers = [...all.guests.map(({ machine }) => machine.observer), all.networks.clients];
  const chain = (hook: string) =>
    `add chain inet own ${hook} { type filter hook ${hook} priority 0; policy drop; }`;
  await sh(m1, `nft 'flush ruleset; add table inet own; ${chain('input')}; ${chain('output')}'`);
  const open = await probeConnectivity(observers, monotonicClock);
  expect(open.size).toBe(12);
  await parts(m1).network.impose('cut', { kind: 'drop', from: ['m2', 'm3'], to: ['m2', 'm3'] });
  expect(open.difference(await probeConnectivity(observers, monotonicClock))).toEqual(
    new Set(['m1 → m2', 'm2 → m1', 'm1 → m3', 'm3 → m1']),
  );
  await parts(m1).network.lift('cut');
  await sh(m1, 'nft flush ruleset');
});

test('disk faults affect the root file system, and a machine boots from a full disk', async () => {
  const { disk, power } = parts(m3);
  const write = async () =>
    (await m3.exec(['dd', 'if=/dev/zero', 'of=/etc/d', 'bs=1M', 'count=32', 'conv=fsync'])).output;
  await disk.fill();
  expect(await write()).toContain('No space left');
  await power.shutDown();
  await power.restore();
  await disk.drain();
  expect(await write()).toContain('32+0 records out');
  await disk.turn({ ...workingDisk, error: 'write' });
  expect(await write()).toMatch(/Input\/output error|Read-only/);
  await power.cut();
  await power.restore();
  await disk.failFileSystem();
  expect(await write()).toContain('Read-only');
  await power.shutDown();
  await power.restore();
  expect(await write()).toContain('32+0 records out');
});

test('saved disks boot as the same machines, with other units for the first boot only', async () => {
  const from = temporaryFolder({});
  const id = await sh(m2, 'cp /etc/machine-id /etc/saved; cat /etc/saved');
  await all.save(from);
  expect(readdirSync(from).map((file) => statSync(join(from, file)).mode & 0o777)).toEqual([
    0o600, 0o600, 0o600,
  ]);
  await using clones = new AsyncDisposableStack();
  const firstBoot = new Map([
    ['m1', { skipped: ['app'] }],
    ['m2', { wanted: ['app'] }],
  ]);
  const {
    guests: [first, second],
  } = await literalGuests({ ...ready, addresses, from, firstBoot }, clones);
  expect(await sh(first, APP_STATE)).toBe('inactive');
  expect(await sh(second, `cat /etc/saved /etc/machine-id; ${APP_STATE}`)).toBe(
    `${id}\n${id}\nactive`,
  );
  await second?.machine.power?.cut();
  await second?.machine.power?.restore();
  expect(await sh(second, APP_STATE)).toBe('inactive');
});

test('data moves to a machine with a new name and address', async () => {
  await sh(
    m1,
    'mkdir /var/real; ln -s /var/real /srv/data; echo row > /srv/data/table; chown -R nobody /var/real',
  );
  const { power, disk, replace, identity } = parts(m2);
  await power.cut();
  await parts(m1).disk.data.moveTo(disk.data);
  expect([await parts(m1).disk.data.exists(), await disk.data.exists()]).toEqual([false, true]);
  await replace({ hostname: 'fresh', address: 'new' });
  await power.restore();
  expect(await identity()).toMatchObject({ hostname: 'fresh', address: '10.9.0.128' });
  expect(await sh(m2, 'stat -c %U /srv/data/table; grep ^10 /etc/hosts')).toBe(
    'nobody\n10.9.0.128 fresh.example.test fresh',
  );
  await expect(parts(m3).disk.data.erase()).rejects.toThrow('m3: expected a data folder');
});

test('a file is changed in place, and no link leads out of its machine', async () => {
  await sh(m2, 'cd /srv/data; ln -s /etc/hosts link; ln -s /etc folder');
  const { power, disk } = parts(m2);
  const { files } = disk.data;
  await power.shutDown();
  const [{ id = '' } = {}, ...others] = await files.list();
  expect([id, others]).toEqual(['/srv/data/table', []]);
  await files.change(id, { flips: [{ offset: 1, bit: 1 }] });
  await expect(files.change('/srv/data/link', { bytes: 0 })).rejects.toThrow('symbolic links');
  await power.restore();
  expect(await sh(m2, 'cat /srv/data/table; stat -c %U /srv/data/table')).toBe('rmw\nnobody');
});

test('a machine that is killed from outside is an error of the harness', async () => {
  await ready.docker.getContainer(m3.container).kill();
  await expect
    .poll(() => m3.exec(['true']).catch(String), { timeout: 60_000 })
    .toContain('m3 was killed');
  await expect(cleanUp.disposeAsync()).rejects.toThrow('m3 was killed, and not by a fault');
});
