import { allAfterSettled } from '../../../core/async/all-after-settled.ts';
import type { MachineData } from '../../../core/cluster/disk.ts';
import type { Machine } from '../../../core/cluster/machine.ts';
import { UsageError } from '../../../core/errors/errors.ts';
import { readIfThere } from '../../docker/host/read-if-there.ts';
import { setSkew } from '../../docker/machines/clock-skew.ts';
import { removeAddedAddresses } from '../../docker/machines/forget-network.ts';
import { cgroupPaths } from '../../docker/machines/kernel-view.ts';
import { machinePower } from '../../docker/machines/power.ts';
import type { Hardware } from './hardware.ts';
import type { ProjectService } from './service.ts';

export interface ProjectMachineOptions
  extends Pick<
    Machine,
    'name' | 'address' | 'missingData' | 'startClient' | 'startGateway' | 'bmc'
  > {
  readonly services: readonly ProjectService[];
  readonly hardware: Hardware;
  readonly hasSkewableClock: boolean;
}

/** A machine of a user's project: some of its containers, their network namespaces, and a disk. */
export function projectMachine(options: ProjectMachineOptions): Machine {
  const { services, hardware, hasSkewableClock, ...members } = options;
  const { namespaces, disk } = hardware.partsOf(members.name);
  // A revision may add volumes.
  const data = (): MachineData => hardware.partsOf(members.name).data;
  const connected = hardware.networks.connect(members.name);
  const agents = namespaces.map(({ agent }) => agent);
  const [clockAgent] = hasSkewableClock ? agents : [];
  const each = async (act: (service: ProjectService) => Promise<void>): Promise<void> => {
    await allAfterSettled(services.map(act));
  };
  const erase = async (): Promise<void> => {
    await data().erase();
    for (const service of services) service.discardFiles();
  };
  return {
    ...members,
    ...connected,
    get services() {
      return services.filter((service) => !service.isFinished());
    },
    disk: {
      ...disk,
      get data() {
        return { ...data(), erase };
      },
    },
    replace: async (replacement) => {
      await connected.replace(replacement);
      for (const service of services) service.renew();
    },
    power: machinePower({
      machine: members.name,
      network: connected.network,
      disk,
      agents,
      stop: () => each((service) => service.losePower('shutdown')),
      kill: async () => {
        await each((service) => service.losePower('cut'));
        await allAfterSettled(
          namespaces.map(({ agent, planned }) => removeAddedAddresses(agent, planned.interfaces)),
        );
      },
      // After a boot, Docker starts them all at once. Only Compose knows `depends_on`.
      start: (how) => each((service) => service.restorePower(how)),
    }),
    giveWay: (yes) => each((service) => service.giveWay(yes)),
    clock: clockAgent && {
      skew: async (skew) => {
        if (skew !== undefined) await each(assertSkewable);
        return setSkew(clockAgent, skew);
      },
    },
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
