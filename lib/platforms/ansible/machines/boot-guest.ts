import { allAfterSettled } from '../../../core/async/all-after-settled.ts';
import { serialQueue } from '../../../core/async/serial-queue.ts';
import { HarnessError, UsageError } from '../../../core/errors/errors.ts';
import { harnessAddress } from '../../../model/cluster/addresses.ts';
import type { MachineData } from '../../../model/cluster/disk.ts';
import type { Identity, Skew } from '../../../model/cluster/machine.ts';
import { serviceNameOf } from '../../../model/deployment/plan.ts';
import { exec } from '../../docker/api/exec.ts';
import { labels } from '../../docker/api/labels.ts';
import { type DataPlace, dataFiles } from '../../docker/disks/data-files.ts';
import type { PoweredDisk } from '../../docker/disks/disk.ts';
import { startDiskHelper } from '../../docker/disks/helper.ts';
import type { Building } from '../../docker/docker-platform.ts';
import { setSkew } from '../../docker/machines/clock-skew.ts';
import { giveWay } from '../../docker/machines/limits.ts';
import { machinePower } from '../../docker/machines/power.ts';
import type { Namespace } from '../../docker/private-network/namespace.ts';
import type { PrivateNetworks } from '../../docker/private-network/networks.ts';
import type { GuestDisks } from '../disks/attach.ts';
import type { AnsiblePlan, PlannedHost } from '../plan.ts';
import { BUSYBOX, ENTER, type Guest, launcherName } from './guest.ts';
import { type BootUnits, type Launcher, launch } from './launcher.ts';

export interface BootOptions extends Building {
  readonly plan: AnsiblePlan;
  readonly host: PlannedHost;
  readonly networks: PrivateNetworks;
  readonly disk: GuestDisks;
  readonly clockVolume: string | undefined;
  readonly firstBoot: BootUnits;
}

/** Boots a machine for the first time in a run, and again whenever it reboots itself. */
export async function bootGuest(
  options: BootOptions,
  cleanUp: AsyncDisposableStack,
): Promise<Guest> {
  const {
    docker,
    run,
    plan,
    host: { name },
    networks,
    disk,
    clockVolume,
  } = options;
  const namespace = networks.namespaces.find(({ planned }) => planned.id === name);
  if (namespace === undefined) throw new RangeError(`${name} has no network namespace`);
  const { renew, ...connected } = networks.connect(name, async (command) =>
    launcher === undefined ? '' : (await inGuest(inEachContainer(command))).output,
  );
  const units = plan.containers.filter(({ machine }) => machine === name);
  const container = docker.getContainer(launcherName(run, name));
  const listeners: Parameters<Guest['onPower']>[0][] = [];
  const inTurn = serialQueue();
  let launcher: Launcher | undefined;
  let before = namespace.planned;
  let givesWay = false;
  let skew: Skew | undefined;
  /** A reboot that the machine has started itself. No caller waits for it, so the next caller gets its error. */
  let ownReboot = Promise.resolve();

  const boot = async (which: BootUnits): Promise<void> => {
    if (skew !== undefined) await setSkew(namespace.agent, skew);
    const own = await launch({ ...options, ...which, namespace, before, givesWay });
    launcher = own;
    before = namespace.planned;
    void own.ended.then((how) => {
      if (launcher !== own) return;
      const reboot = inTurn(async () => (launcher === own ? afterOwnShutdown(how) : undefined));
      reboot.catch(() => {
        ownReboot = reboot;
      });
    });
    await allAfterSettled(listeners.map((one) => one.booted()));
  };
  const end = async (how: 'cut' | 'shutdown'): Promise<void> => {
    const own = launcher;
    if (own === undefined) return;
    launcher = undefined;
    for (const one of listeners) one.ending(how);
    if (how === 'shutdown') await own.shutDown();
    await own.kill();
  };
  const afterOwnShutdown = async (how: Awaited<Launcher['ended']>): Promise<void> => {
    if (how === 'killed')
      throw new HarnessError('POWER', `${name} was killed, and not by a fault`, {
        hint: 'This host may have run out of memory. See `dmesg`.',
      });
    await power.shutDown();
    if (how === 'reboot') await power.restore();
  };
  const services = () => [
    ...new Set([
      ...units.map(({ service }) => service),
      ...listeners.flatMap((one) => one.units ?? []),
    ]),
  ];
  const power = machinePower({
    machine: name,
    network: connected.network,
    disk,
    // Addresses, routes, firewall rules and net.* settings end with the old namespace.
    agents: [],
    renewNetwork: renew,
    stop: () => end('shutdown'),
    kill: () => end('cut'),
    start: (how) => boot({ skipped: how?.services === 'stopped' ? services() : [] }),
  });
  const next = <T>(act: () => Promise<T>): Promise<T> => inTurn(() => ownReboot.then(act));
  const inGuest: Guest['exec'] = (command) =>
    ownReboot.then(() => exec(docker, container, [ENTER, ...command]));

  cleanUp.defer(() =>
    inTurn(async () => {
      launcher?.[Symbol.dispose]();
      launcher = undefined;
      await ownReboot;
    }),
  );
  await boot(options.firstBoot);
  const places = units.flatMap((unit) =>
    unit.dataFolders.map((path) => ({ service: serviceNameOf(unit), path, at: path })),
  );
  return {
    container: launcherName(run, name),
    agent: namespace.agent,
    exec: inGuest,
    onPower: (listener) => {
      listeners.push(listener);
    },
    machine: {
      ...connected,
      name,
      address: harnessAddress(
        networks.networkSwitch.address,
        plan.reachable,
        before.interfaces[0]?.address ?? '',
      ),
      disk: {
        ...disk,
        data: disk.more?.dataIn(places) ?? guestData({ ...options, machine: name, places }),
      },
      power: {
        isOn: power.isOn,
        cut: (how) => next(() => power.cut(how)),
        shutDown: () => next(() => power.shutDown()),
        restore: (how) => next(() => power.restore(how)),
      },
      identity: () => next(() => identityOf(namespace, launcher && inGuest)),
      giveWay: (yes) => {
        givesWay = yes;
        return next(() => giveWay(docker, container, yes));
      },
      clock:
        clockVolume === undefined
          ? undefined
          : {
              skew: (wanted) => {
                skew = wanted;
                return next(() => setSkew(namespace.agent, wanted));
              },
            },
    },
  };
}

/** Addresses that the machine has added are left out, such as that of Docker's bridge. */
async function identityOf(
  namespace: Namespace,
  inGuest: Guest['exec'] | undefined,
): Promise<Identity> {
  const { id, hostname, address } = await namespace.identity();
  const given = namespace.interfaces.map((one) => one.address);
  return {
    id,
    hostname: (await inGuest?.([BUSYBOX, 'hostname']))?.output.trim() ?? hostname,
    address: address
      .split(' ')
      .filter((one) => given.includes(one))
      .join(' '),
  };
}

/** A container may end meanwhile, so errors are ignored. */
const SCRIPT = `
seen=$(readlink /proc/1/ns/net | tr -cd 0-9)
stat -Lc '%i %n' /proc/[0-9]*/ns/net /run/netns/* 2> /dev/null | while read -r id path; do
  case " $seen " in *" $id "*) continue ;; esac
  seen="$seen $id"
  nsenter "-n$path" "$@"
done`;

/** The command for a guest that runs another in each network namespace except the guest's own. */
const inEachContainer = (command: readonly string[]): readonly string[] => [
  BUSYBOX,
  'sh',
  '-c',
  SCRIPT,
  'sh',
  ...command,
];

interface GuestDataOptions extends Building {
  readonly machine: string;
  readonly disk: PoweredDisk;
  readonly places: readonly DataPlace[];
}

/** The data folders of a machine. Its operating system is on the same disk, and stays. */
function guestData(options: GuestDataOptions): MachineData {
  const { machine, disk, places } = options;
  const folders = [...new Set(places.map(({ path }) => path))];
  const volumes = folders.map((folder) => `${disk.volume}:${folder}`);
  /** See images/machine/guest/guest-data. */
  const run = async (order: string, data: readonly string[]): Promise<string> => {
    if (folders.length === 0)
      throw new UsageError(`${machine}: expected a data folder to erase or move, found none`, {
        hint: 'Its disk also holds its operating system. Target a machine with a node that stores data.',
      });
    await disk.mount();
    const disks = new Set(data.map((one) => one.split(':')[0]));
    await using helper = await startDiskHelper(options, {
      Binds: [...disks].map((volume) => `${volume}:/disks/${volume}:nocopy`),
    });
    return await helper.run(['guest-data', order, ...data]);
  };
  const erase = async (): Promise<void> => {
    await run('erase', volumes);
    await disk.sync();
  };
  return {
    volumes,
    files: dataFiles({
      ...options,
      labels: { ...options.labels, [labels.machine]: machine },
      root: '/disk/root',
      settings: { Binds: [`${disk.volume}:/disk:nocopy`] },
    }),
    erase,
    exists: async () => (await run('find', volumes)) !== '',
    moveTo: async (target) => {
      await target.erase();
      await run(
        'copy',
        volumes.flatMap((from, index) => [from, target.volumes[index] ?? '']),
      );
      await erase();
    },
  };
}
