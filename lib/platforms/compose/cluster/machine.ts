import { allAfterSettled } from '../../../core/async/all-after-settled.ts';
import { monotonicClock } from '../../../core/async/clock.ts';
import type { StartClient } from '../../../core/cluster/compose-plan.ts';
import type { Machine } from '../../../core/cluster/machine.ts';
import type { MachineNetwork, NetworkObserver } from '../../../core/cluster/network.ts';
import { HarnessError, UsageError } from '../../../core/errors/errors.ts';
import type { Proof } from '../../../core/history/format/fault-events.ts';
import { firstInstant } from '../../../core/history/instant.ts';
import { cgroupPaths } from '../../docker/machines/kernel-view.ts';
import type { PoweredDisk } from '../../docker/disks/disk.ts';
import { readIfThere } from '../../docker/host/read-if-there.ts';
import { setSkew } from '../../docker/machines/clock-skew.ts';
import { destroyConnections, removeAddedAddresses } from '../../docker/machines/forget-network.ts';
import { type LinkDegrader, machineNetwork } from '../../docker/network/machine-network.ts';
import type { Namespace } from '../../docker/private-network/namespace.ts';
import { countReceived } from '../../docker/private-network/received-bytes.ts';
import type { ProjectService } from './service.ts';
import type { Switch } from '../../docker/private-network/switch.ts';

export interface ProjectMachineOptions extends Pick<Machine, 'data' | 'names'> {
  readonly name: string;
  /** Unique among the machines, for the names of its rules in the switch. */
  readonly number: number;
  readonly address: string;
  readonly services: readonly ProjectService[];
  readonly namespaces: readonly Namespace[];
  readonly disk: PoweredDisk;
  readonly networkSwitch: Switch;
  readonly addresses: Map<string, readonly string[]>;
  /** The addresses from which the harness connects. */
  readonly gateways: readonly string[];
  readonly degrader: LinkDegrader;
  readonly vantage: NetworkObserver;
  readonly hasSkewableClock: boolean;
  readonly missingData: () => Promise<readonly Proof[]>;
  readonly startClient: StartClient;
}

const SILENCE = 'power';

/** A machine of a user's project: some of its containers, their network namespaces, and a disk. */
export function projectMachine(options: ProjectMachineOptions): Machine {
  const { name, address, services, namespaces, disk, vantage, missingData, startClient } = options;
  const network = networkOf(options);
  const each = (act: (service: ProjectService) => Promise<void>) =>
    allAfterSettled(services.map(act));
  const off = async (): Promise<void> => {
    await each((service) => service.losePower('cut'));
    await allAfterSettled(
      namespaces.map(({ agent, planned }) => removeAddedAddresses(agent, planned.interfaces)),
    );
    await disk.cut();
  };
  let powered = true;
  /** A boot that ended after a later power cut would leave the machine off for good, so that cut waits for it. */
  let booting: Promise<unknown> = Promise.resolve();
  const newAliases: string[] = [];
  return {
    name,
    address,
    network,
    disk,
    vantage,
    missingData,
    startClient,
    newAliases,
    names: options.names,
    data: {
      ...options.data,
      erase: async () => {
        await options.data.erase();
        for (const service of services) service.discardFiles();
      },
    },
    hasPower: () => powered,
    receivedBytes: async ({ notFrom = [], ...filter }) => {
      const ignored = notFrom.flatMap((machine) => options.addresses.get(machine) ?? []);
      const all = await allAfterSettled(
        namespaces.map(({ agent, planned }) =>
          countReceived(agent, {
            ...filter,
            ignored,
            gateways: options.gateways,
            own: planned.interfaces.map((one) => one.address),
          }),
        ),
      );
      const sum = (kind: 'own' | 'virtual') => all.reduce((total, one) => total + one[kind], 0);
      return { own: sum('own'), virtual: sum('virtual') };
    },
    identity: async () => {
      const all = await allAfterSettled(namespaces.map((namespace) => namespace.identity()));
      const [{ id = '', hostname = '' } = {}] = all;
      return { id, hostname, address: all.map((one) => one.address).join(' ') };
    },
    replace: async ({ hostname, address: wanted }) => {
      if (powered) return;
      // Only the first namespace gets the new name, because names must be unique.
      await allAfterSettled(
        namespaces.map((one, index) =>
          one.replace({ hostname: index === 0 ? hostname : undefined, address: wanted }),
        ),
      );
      const own = namespaces.flatMap(({ planned }) => planned.interfaces.map((one) => one.address));
      options.addresses.set(name, own);
      newAliases.push(...own, ...(hostname === undefined ? [] : [hostname]));
      for (const service of services) service.renew();
    },
    get services() {
      return services.filter((service) => !service.isFinished());
    },
    powerOff: async ({ cache, ...when } = {}) => {
      await booting;
      powered = false;
      const silence = await network.impose(SILENCE, { kind: 'silence' }, when);
      const cacheLoss = await disk.snapshot(cache);
      await off();
      return { ...silence, cacheLoss };
    },
    shutDown: async () => {
      await booting;
      powered = false;
      const from = monotonicClock.now();
      await each((service) => service.losePower('shutdown'));
      const silence = await network.impose(SILENCE, { kind: 'silence' });
      await disk.sync();
      await off();
      return firstInstant([{ at: from, uncertaintyMs: 0 }, silence]);
    },
    powerOn: async (how) => {
      if (powered) return;
      const boot = (async () => {
        await disk.mount();
        await allAfterSettled(namespaces.map(({ agent }) => destroyConnections(agent, name)));
        await network.lift(SILENCE);
        // After a boot, Docker starts them all at once. Only Compose knows `depends_on`.
        await each((service) => service.restorePower(how));
        powered = true;
      })();
      booting = boot.catch(() => undefined);
      await boot;
    },
    sync: () => disk.sync(),
    giveWay: async (yes) => {
      await each((service) => service.giveWay(yes));
    },
    skew: async (skew) => {
      const [first] = namespaces;
      if (first === undefined || !options.hasSkewableClock) {
        throw new HarnessError(
          'CAPABILITY',
          `${name} was created without the capability skewable-clock`,
          {
            hint: 'A fault must list the capabilities that it uses in `needs`.',
          },
        );
      }
      if (skew !== undefined) await each(assertSkewable);
      return setSkew(first.agent, skew);
    },
  };
}

/** Faults between machines act on the uplinks. Resets and interfaces belong to the machine itself. */
function networkOf({
  name,
  number,
  namespaces,
  networkSwitch,
  addresses,
  degrader,
}: ProjectMachineOptions): MachineNetwork {
  const shared = { machine: name, addresses };
  const prefix = `m${number}`;
  const uplinks = machineNetwork({
    ...shared,
    degrader,
    agent: networkSwitch.agent,
    devices: networkSwitch.uplinksOf(name),
    tapPrefix: `${prefix}tap`,
  });
  const inside = namespaces.map(({ agent, planned }) =>
    machineNetwork({
      ...shared,
      agent,
      degrader: 'none',
      devices: planned.interfaces.map(({ device }) => device),
    }),
  );
  const inner = new Set<string>();
  const placesOf = (rule: string) => (inner.has(rule) ? inside : [uplinks]);
  return {
    impose: async (rule, what, when) => {
      if (['reset', 'reset-peers', 'link-down'].includes(what.kind)) inner.add(rule);
      return firstInstant(
        await allAfterSettled(
          placesOf(rule).map((one) => one.impose(`${prefix}_${rule}`, what, when)),
        ),
      );
    },
    lift: async (rule) =>
      firstInstant(
        await allAfterSettled(placesOf(rule).map((one) => one.lift(`${prefix}_${rule}`))),
      ),
    hasRule: async (rule) =>
      (
        await allAfterSettled(placesOf(rule).map((one) => one.hasRule(`${prefix}_${rule}`)))
      ).includes(true),
    connectionsWith: async (peers) =>
      (await allAfterSettled(inside.map((one) => one.connectionsWith(peers)))).flat(),
    isLinkUp: async () =>
      (await allAfterSettled(inside.map((one) => one.isLinkUp()))).includes(true),
    longestDelayMs: uplinks.longestDelayMs,
  };
}

/**
 * The clock is skewed by a preloaded library. The proof would be true of our own `date` even if no
 * program of the service loaded it.
 */
async function assertSkewable(service: ProjectService): Promise<void> {
  const { pid } = await service.state();
  const maps = cgroupPaths({ pid, container: service.containerId() }, 'freezer')
    .flatMap((folder) => readIfThere(`${folder}/cgroup.procs`)?.trim().split('\n') ?? [])
    .map((process) => readIfThere(`/proc/${process}/maps`));
  // Only root can read them.
  if (maps.length === 0 || maps.some((one) => one === undefined || one.includes('wrong-clock')))
    return;
  throw new UsageError(
    `clock-skew: expected a program that is linked dynamically in ${service.machine}/${service.name}, found none`,
    {
      hint: 'The fault preloads a library for glibc. It cannot affect a static program.',
    },
  );
}
