import { allAfterSettled } from '../../../core/async/all-after-settled.ts';
import type { MachineData } from '../../../core/cluster/disk.ts';
import type { Machine } from '../../../core/cluster/machine.ts';
import { setSkew } from '../../docker/machines/clock-skew.ts';
import { removeAddedAddresses } from '../../docker/machines/forget-network.ts';
import { machinePower } from '../../docker/machines/power.ts';
import { assertSkewable } from '../../docker/machines/skewable.ts';
import type { Hardware } from './hardware.ts';
import { type ProcessesOptions, processesOf } from './processes.ts';
import type { ProjectService } from './service.ts';

export interface ProjectMachineOptions
  extends Pick<
    Machine,
    'name' | 'address' | 'missingData' | 'startClient' | 'startGateway' | 'bmc'
  > {
  readonly services: readonly ProjectService[];
  readonly hardware: Hardware;
  readonly hasSkewableClock: boolean;
  readonly helpers: ProcessesOptions;
}

/** A machine of a user's project: some of its containers, their network namespaces, and a disk. */
export function projectMachine(options: ProjectMachineOptions): Machine {
  const { services, hardware, hasSkewableClock, helpers, ...members } = options;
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
  const checkClocks = (): Promise<void> =>
    each(async (one) =>
      assertSkewable(`${one.machine}/${one.name}`, await processesOf(one, helpers)),
    );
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
      assertSkewable: checkClocks,
      skew: async (skew) => {
        if (skew !== undefined) await checkClocks();
        return setSkew(clockAgent, skew);
      },
    },
  };
}
