import { serviceOf } from '../../core/cluster/machine.ts';
import type { Service } from '../../core/cluster/service.ts';
import {
  servicesOf,
  startUnlessRunning,
  stopIfRunning,
  untilAccepts,
} from '../../core/model/forming.ts';
import type { Observation, System } from '../../core/model/system.ts';
import type { MachinePlan } from '../../core/model/topology.ts';
import { ARBITRATOR, PEER_PORT } from './constants.ts';

const GARBD = 'garbd';
const STARTS_WITHIN_MS = 30_000;
const STOPS_WITHIN_MS = 10_000;

/**
 * A machine that runs garbd, which votes in the cluster but stores no data. The first `nodes`
 * machines are the data nodes.
 */
export const arbitratorPlan = (name: string, nodes: number): MachinePlan => ({
  name,
  services: [
    {
      name: GARBD,
      system: ARBITRATOR,
      image: 'arbitrator',
      port: PEER_PORT,
      environment: () => ({}),
      data: [],
      arguments: (self, all) => {
        const addresses = all.slice(0, nodes);
        return [
          `--name=${self.name}`,
          '--group=blackstart',
          `--address=gcomm://${addresses.map(({ address }) => address).join(',')}`,
          `--options=gmcast.listen_addr=tcp://${self.address}:${PEER_PORT}`,
        ];
      },
      memoryMiB: 32,
    },
  ],
});

/**
 * The arbitrator is observed only by its port. The cluster size that the nodes report shows whether
 * it has joined.
 */
export const arbitrator: System = {
  name: ARBITRATOR,
  form: async (machines, options) => {
    options.progress('waiting for the arbitrator');
    for (const service of servicesOf(machines, ARBITRATOR, [GARBD])) {
      await startUnlessRunning(service);
      await untilAccepts(service, PEER_PORT, { ...options, withinMs: STARTS_WITHIN_MS });
    }
  },
  stop: async (machines) => {
    for (const service of servicesOf(machines, ARBITRATOR, [GARBD])) {
      await stopIfRunning(service, STOPS_WITHIN_MS);
    }
  },
  watch: (machine) => ({
    observe: () => observe(serviceOf(machine, ARBITRATOR)),
    [Symbol.asyncDispose]: async () => undefined,
  }),
  redundancy: (observations) => {
    const up = [...observations.values()].filter(({ reachable }) => reachable).length;
    return {
      full: up === observations.size,
      detail: `${up} of ${observations.size} accept connections`,
    };
  },
  roles: [],
  dataModels: {},
};

async function observe(service: Service): Promise<Observation> {
  const reach = await service.reach();
  return { reachable: reach === 'accepts', role: 'none', members: [], state: { reach } };
}
