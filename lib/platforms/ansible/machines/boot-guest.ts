import { allAfterSettled } from '../../../core/async/all-after-settled.ts';
import { serialQueue } from '../../../core/async/serial-queue.ts';
import { harnessAddress } from '../../../core/cluster/addresses.ts';
import type { Identity, Skew } from '../../../core/cluster/machine.ts';
import { HarnessError } from '../../../core/errors/errors.ts';
import { exec } from '../../docker/api/exec.ts';
import type { Building } from '../../docker/docker-platform.ts';
import { setSkew } from '../../docker/machines/clock-skew.ts';
import { giveWay } from '../../docker/machines/limits.ts';
import { machinePower } from '../../docker/machines/power.ts';
import type { Namespace } from '../../docker/private-network/namespace.ts';
import type { PrivateNetworks } from '../../docker/private-network/networks.ts';
import type { GuestDisks } from '../disks/attach.ts';
import type { AnsiblePlan, PlannedHost } from '../plan.ts';
import { guestData } from './data.ts';
import { BUSYBOX, ENTER, type Guest, launcherName } from './guest.ts';
import { inEachContainer } from './in-containers.ts';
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
  /** No caller waits for a reboot from inside, so the next one gets its error. */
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
  const folders = [...new Set(units.flatMap(({ dataFolders }) => dataFolders))];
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
        data: disk.more?.dataIn(folders) ?? guestData({ ...options, machine: name, folders }),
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
