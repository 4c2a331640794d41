import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { shellQuote } from '../core/text/shell-quote.ts';
import { faults } from '../faults/index.ts';
import type { Proof } from '../history/format/fault-events.ts';
import {
  unlisted,
  unusedPatterns,
} from '../platforms/ansible/machines/testing/survey/known-differences.ts';
import {
  differencesOf,
  type Survey,
  surveyScript,
} from '../platforms/ansible/machines/testing/survey/survey.ts';
import {
  helperScript,
  startVirtualMachine,
  type VirtualMachine,
} from './testing/virtual-machine.ts';

// `npm run test:hosts`. Emulation is slow and uneven, so these tests assert proofs, and no times or verdicts.

let vm: VirtualMachine;
let server: Survey;

async function must(...given: Parameters<VirtualMachine['run']>) {
  const { code, output } = await vm.run(given[0], `set -e\n${given[1]}`);
  expect(code, output).toBe(0);
  return output.trim();
}

/** As ufw by default: the host accepts only replies. */
const FIREWALL = `nft 'add table inet firewall; add chain inet firewall input { type filter hook input priority 0; policy drop; };
  add rule inet firewall input ct state established,related accept; add rule inet firewall input iif lo accept'`;

/** The address of a machine, and the modules with sysctls that Docker and the survey's tasks load before one boots. */
const AS_MACHINE = `modprobe --all nf_conntrack br_netfilter
  ip address add 10.9.0.11/24 broadcast + dev eth0; ip link set eth0 up; ip route add default via 10.9.0.1`;

beforeAll(async () => {
  vm = await startVirtualMachine();
  // Until Docker is first used, it is a server that has just booted.
  server = JSON.parse(await must('root', `${AS_MACHINE}\n${surveyScript()}`));
  await must('root', 'rmmod virtio_net bonding');
  await must('root', FIREWALL);
  await must('user', 'blackstart prepare --load /opt/images.tar');
});

afterAll(() => vm?.[Symbol.asyncDispose]());

const scenario = (
  schedule: readonly object[],
  topology: unknown = { ledger: { flush: 'before', machines: 2 } },
) =>
  `cat > scenario.json <<'END'\n${JSON.stringify({
    name: 'faults',
    title: 'Faults',
    topology,
    schedule,
    expect: ['nothing-lost'],
    workloads: [
      {
        set: {
          on: topology === 'galera' ? 'galera' : 'ledger',
          ratePerSecond: 2,
          clients: 1,
          deadlineMs: '20s',
        },
      },
    ],
    timing: { steadyMs: '1s', stabilityMs: '1s', recoverWithinMs: '180s', observeEveryMs: '1s' },
  })}\nEND`;

test('the machine is a host as users have it', async () => {
  expect(
    await must(
      'user',
      "docker info --format '{{.CgroupDriver}} {{.CgroupVersion}} {{.SecurityOptions}}'",
    ),
  ).toMatch(/^systemd 2 .*apparmor/);
  expect(
    await must(
      'root',
      'swapon --noheadings; modinfo --field name sch_netem ip_vs; ls /sys/class/net',
    ),
  ).toMatch(/^\/dev\/vdb .*\nsch_netem\nip_vs\ndocker0\nlo$/);
});

test('a user outside the group docker is told so', async () => {
  expect(await vm.run('outsider', 'blackstart doctor')).toEqual({
    code: 3,
    output: expect.stringContaining('Join the group docker'),
  });
});

test('without nft_fwd_netdev, as in WSL 2, a partition is skipped before the image of its product is built', async () => {
  await must('root', 'echo install nft_fwd_netdev /bin/false > /etc/modprobe.d/wsl.conf');
  const partition = { at: 0, fault: { partition: { lasts: '1s' } }, target: { machine: 1 } };
  const { output } = await vm.run(
    'user',
    `${scenario([partition], 'galera')}\nblackstart run scenario.json`,
  );
  await must('root', 'rm /etc/modprobe.d/wsl.conf');
  expect(output).toMatch(/this Docker host lacks nftables/);
  expect(output).not.toContain('building');
});

test('doctor finds everything that faults need', async () => {
  const output = await must('user', 'blackstart doctor');
  expect(output).not.toMatch(/✘|CAP_SYS_RESOURCE|absent/);
  expect(output).toContain('✔ socket-destroy');
});

/** Resolves to the command that runs it. */
async function installHelper(program: string): Promise<string> {
  const { install, run } = helperScript(
    ['literal-guests', program].map((name) => `lib/platforms/ansible/machines/testing/${name}.ts`),
  );
  await must('root', install);
  return run;
}

describe('the survey of this server, and of a machine with the same files and kernel', () => {
  let differences: readonly string[];
  beforeAll(async () => {
    const run = await installHelper('survey/run-in-machine');
    await vm.makeOwnDisk();
    // `doctor` has loaded it, and it adds sysctls.
    await must('root', 'modprobe --remove ip_vs');
    const machine = await must('user', `${run} <<< ${shellQuote(surveyScript())}`);
    differences = differencesOf(server, JSON.parse(machine));
  });

  test('nothing fails on the server, and Docker has since turned on what a machine could inherit', async () => {
    expect(Object.entries(server).filter(([, value]) => value.startsWith('failed'))).toEqual([]);
    expect(server['sysctl net.ipv4.ip_forward']).toBe('0');
    expect(await must('root', 'sysctl -n net.ipv4.ip_forward')).toBe('1');
  });

  test('every difference is on the list', () => {
    expect(unlisted(differences)).toEqual([]);
  });

  test('everything on the list is a difference', () => {
    expect(unusedPatterns(differences)).toEqual([]);
  });
});

test('a whole machine loses its power, and its unit is paused and limited', async () => {
  const run = await installHelper('print-unit-faults');
  await vm.load('host');
  expect((await must('user', run)).split('\n')).toEqual([
    'cgroups: cgroup2fs',
    'writable of the host:',
    'paused: frozen 1',
    'resumed: frozen 0',
    `limited: 10000 100000 ${32 * 2 ** 20} 0`,
    'after the power cut: synced active',
  ]);
  expect(await must('root', 'docker ps --all --quiet; losetup --list')).toBe('');
});

test('a profile of the host confines a program in a machine, until the remedy of doctor unloads it', async () => {
  const run = await installHelper('print-profile');
  await vm.load('host');
  await must(
    'root',
    "echo '/usr/sbin/mysqld { /{usr,etc,proc}/** mr, }' | apparmor_parser --replace",
  );
  const output = await must('user', 'blackstart doctor');
  // Debian's unix-chkpwd only complains, and docker-default attaches to no path.
  expect(output).toMatch(/! AppArmor .*: \/usr\/sbin\/mysqld$/m);
  const remedy = /`(printf NAME .*)`/.exec(output)?.[1]?.replace('NAME', '/usr/sbin/mysqld');
  expect((await must('root', `${run} '${remedy}'`)).split('\n')).toEqual([
    'unconfined',
    '/usr/sbin/mysqld (enforce)',
    'mysqld: /srv/table: Permission denied',
    'unconfined',
    'unconfined',
    'rows',
  ]);
});

const [lasts, downFor, offFor] = ['3s', '1s', '2s'];

const EVERY_FAULT = {
  kill: { downFor },
  stop: { downFor },
  restart: {},
  pause: { lasts },
  none: { lasts },
  crash: { program: 'ledger', lasts },
  partition: { lasts, clients: 'with-others' },
  unplug: { lasts },
  'link-down': { lasts },
  degrade: { lasts, delayMs: '300ms' },
  reset: { lasts },
  'reset-peers': { lasts },
  dns: { lasts, answer: 'nxdomain' },
  'disk-full': { lasts },
  'disk-read-only': { lasts },
  'disk-stall': { lasts },
  'disk-slow': { lasts, delayMs: '500ms' },
  'disk-error': { lasts, error: 'write' },
  'cpu-starve': { lasts, cpus: 0.1 },
  'memory-squeeze': { lasts, memoryMiB: 32 },
  'clock-skew': { lasts, jumpMs: '600s' },
  'power-cycle': { offFor },
  reboot: { offFor },
  'disk-wipe': { offFor },
  'file-damage': { damage: 'older-copy', offFor },
  replace: { offFor },
};

const target = { machine: 2 };
const READ_CGROUP = {
  exec: { command: 'cd /sys/fs/cgroup; echo $(cat cpu.weight memory.max memory.swap.max)' },
};

/** The servers have no connection with each other that `reset-peers` could reset. */
const CONNECT = {
  exec: {
    command: ['bash', '-c', 'exec 3<> /dev/tcp/ledger-1/7000; setsid sleep 600 > /dev/null 2>&1 &'],
  },
};

// Emulation adds up to 200 ms to a delay. So the second one is long: its tolerance is a tenth of it.
const SCHEDULE = [
  { at: 0, fault: { degrade: { lasts: '170s', delayMs: '500ms' } }, target },
  { at: 0, fault: { 'memory-squeeze': { lasts: '45s', memoryMiB: 32 } }, target: { machine: 1 } },
  { at: '20s', step: READ_CGROUP, target: { machine: 1 } },
  { at: '50s', fault: { degrade: { lasts, delayMs: '4s' } }, target },
  { at: 'after recovery', step: READ_CGROUP, target: { machine: 1 } },
  ...Object.entries(EVERY_FAULT).flatMap(([kind, settings]) => [
    ...(kind === 'reset-peers' ? [{ at: 'after previous', step: CONNECT, target }] : []),
    {
      at: 'after previous',
      fault: { [kind]: settings },
      // An older copy differs only if the load writes to the file, and it writes to the first machine.
      target: kind === 'file-damage' ? { machine: 1 } : target,
    },
  ]),
];

// One run has it all, because it takes minutes to start one.
describe('in a run of a user without root, behind a firewall', () => {
  let output = '';
  let events: { index: number; proofs: Proof[]; results?: { output?: string }[] }[] = [];
  beforeAll(async () => {
    await must(
      'root',
      `systemd-run sh -c 'until pgrep -ox dial-disk > /run/pid; do sleep 10; done; sleep 10; cp /proc/$(cat /run/pid)/stat /run/dial-disk'`,
    );
    ({ output } = await vm.run('user', `${scenario(SCHEDULE)}\nblackstart run scenario.json`));
    const lines = await must(
      'user',
      `grep -E '"type":"(injected|healed)"' reports/latest/history.jsonl`,
    );
    events = lines.split('\n').map((line) => JSON.parse(line));
  });

  test('every kind of fault is injected and healed, and two delays overlap', () => {
    // Only a user's deployment has BMCs.
    expect([...Object.keys(EVERY_FAULT), 'bmc-unreachable'].toSorted()).toEqual(
      faults.map(({ kind }) => kind).toSorted(),
    );
    expect(events, output).toHaveLength(2 * SCHEDULE.length);
  });

  test('each is proven, if perhaps too slowly', () => {
    const proofs = events.flatMap((event) => event.proofs);
    expect(proofs.length).toBeGreaterThan(SCHEDULE.length);
    expect(proofs.filter(({ holds, tooSlow }) => !holds && !tooSlow)).toEqual([]);
  });

  test('a service has the CPU weight of a program, and no swap while it is squeezed', () => {
    const [during, after] = events.flatMap(({ results }) => results?.[0]?.output?.trim() || []);
    expect(during).toBe(`100 ${32 * 2 ** 20} 0`);
    expect(after).toMatch(/^100 \d{10,} (max|\d{10,})$/);
  });

  test('the server of a faulty disk cannot deadlock', async () => {
    // PF_MEMALLOC_NOIO, which PR_SET_IO_FLUSHER sets: include/linux/sched.h.
    expect(Number(await must('root', "cut -d' ' -f9 /run/dial-disk")) & 0x8_0000).not.toBe(0);
  });

  test('nothing is left behind', async () => {
    expect(await must('root', 'docker ps --all --quiet; losetup --list')).toBe('');
  });
});
