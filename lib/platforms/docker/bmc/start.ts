import { allAfterSettled } from '../../../core/async/all-after-settled.ts';
import { monotonicClock } from '../../../core/async/clock.ts';
import { eventually, type PollResult } from '../../../core/async/eventually.ts';
import type { Chassis, MachineBmc } from '../../../core/cluster/fencing/bmc.ts';
import type { Machine, MachinePower } from '../../../core/cluster/machine.ts';
import type { CommonPlan } from '../../../core/deployment/plan.ts';
import type { Building } from '../docker-platform.ts';
import { type BmcNetworkOptions, plugIn } from './network.ts';
import { startServer } from './server.ts';

export interface BmcsOptions extends BmcNetworkOptions, Pick<Building, 'labels' | 'imageOf'> {
  readonly plan: CommonPlan;
}

/** The BMCs of a run. Until the run attaches itself, they refuse to switch: the first boot is no part of the test. */
export interface Bmcs {
  of(machine: string): MachineBmc | undefined;
  /** Until disposal, those that are not attached switch their machines, without a record. A playbook may test its fencing. */
  obey(machines: readonly Pick<Machine, 'name' | 'power'>[]): AsyncDisposable;
}

const STARTS_WITHIN_MS = 60_000;

/** Starts an IPMI server for each BMC of the plan, in the network namespace of the switch. */
export async function startBmcs(
  options: BmcsOptions,
  cleanUp: AsyncDisposableStack,
): Promise<Bmcs> {
  const direct = new Map<string, Chassis>();
  const all = new Map(await startAll(options, direct, cleanUp));
  return {
    of: (machine) => all.get(machine),
    obey: (machines) => {
      const obeying = new AsyncDisposableStack();
      for (const { name, power } of machines)
        if (power !== undefined) direct.set(name, obeying.use(directChassis(power)));
      obeying.defer(() => direct.clear());
      return obeying;
    },
  };
}

async function startAll(
  options: BmcsOptions,
  direct: ReadonlyMap<string, Chassis>,
  cleanUp: AsyncDisposableStack,
): Promise<readonly (readonly [machine: string, MachineBmc])[]> {
  const { docker, labels, imageOf, networks, plan } = options;
  if (plan.bmcs === undefined) return [];
  const container = await docker.createContainer({
    Image: imageOf('bmc'),
    Labels: { ...labels },
    HostConfig: {
      NetworkMode: `container:${networks.networkSwitch.container.id}`,
      CapDrop: ['ALL'],
      CapAdd: ['NET_BIND_SERVICE'],
      SecurityOpt: ['no-new-privileges'],
    },
  });
  cleanUp.defer(() => container.remove({ force: true }));
  await container.start();
  const machineAt = (address: string): string =>
    networks.namespaces.find(({ interfaces }) => interfaces.some((one) => one.address === address))
      ?.planned.machine ?? address;
  return allAfterSettled(
    plan.bmcs.map(async (bmc) => {
      const port = await plugIn(bmc, options);
      let attached: Chassis | undefined;
      const chassis = () => attached ?? direct.get(bmc.machine);
      const { assertRunning } = cleanUp.use(
        await startServer({ docker, container, bmc, chassis, machineAt }),
      );
      const poll = async (): Promise<PollResult<true>> => {
        assertRunning();
        const { output } = await networks.networkSwitch.agent.exec(['ss', '-Hlun']);
        return output.includes(` ${bmc.address}:${bmc.port} `)
          ? { done: true }
          : { state: 'its port is closed' };
      };
      const wait = { clock: monotonicClock, withinMs: STARTS_WITHIN_MS };
      await eventually(`the BMC of ${bmc.machine} listens`, poll, wait);
      const attach = (own: Chassis): void => {
        attached = own;
      };
      return [bmc.machine, { ...port, attach, assertRunning }] as const;
    }),
  );
}

/** Disposal waits for its orders, and switches the machine on. */
function directChassis(power: MachinePower): Chassis & AsyncDisposable {
  let isOn = true;
  let done = Promise.resolve();
  const switchOn = async (): Promise<void> => {
    if (isOn) return;
    isOn = true;
    await power.restore();
  };
  return {
    isOn: () => isOn,
    order: (action) => {
      done = done.then(async () => {
        if (action !== 'on' && isOn) {
          await power.cut();
          isOn = false;
        }
        if (action !== 'off') await switchOn();
      });
      done.catch(() => 'disposal reports it');
    },
    [Symbol.asyncDispose]: () => done.then(switchOn),
  };
}
