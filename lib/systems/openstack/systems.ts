import { z } from 'zod';
import type { Machine } from '../../core/cluster/machine.ts';
import type { Observation, Redundancy, System, Watcher } from '../../core/model/system.ts';
import { kinds } from '../../protocols/openstack/resources/index.ts';
import { openGatewayConnection } from '../clients/gateway-connection.ts';
import { openstackGuests } from './clients/guests.ts';
import { openstackOrders } from './clients/orders.ts';
import { type Daemon, DEPLOYER, DEPLOYER_PORT, HYPERVISOR, HYPERVISOR_PORT } from './daemons.ts';
import { formDaemon, stopDaemon, untilServedAt } from './form.ts';
import type { Infrastructure } from './infrastructure.ts';
import { watchApi } from './watch/api.ts';
import { watchRpc } from './watch/rpc.ts';

/** These services have no role to track, and each poll costs a Python process some milliseconds. */
const POLL_INTERVAL_MS = 1_000;

/** The deployer, the hypervisors, and a system for each daemon. */
export const openstackSystems = (
  daemons: readonly Daemon[],
  ground: Infrastructure,
): readonly System[] => [
  {
    ...systemOf(DEPLOYER, ground.systems),
    watch: (machine) => watchLiveness(machine, DEPLOYER_PORT),
  },
  {
    ...systemOf(HYPERVISOR, []),
    watch: (machine) => watchLiveness(machine, HYPERVISOR_PORT),
    dataModels: { guests: openstackGuests(ground) },
  },
  ...daemons.map((daemon) => (daemon.speaks === 'http' ? apiOf : listenerOf)(daemon, ground)),
];

const ANSWER_WITHIN_MS = 3_000;

/** A liveness check for one of our own helper programs. */
function watchLiveness(machine: Machine, port: number): Watcher {
  const line = openGatewayConnection(machine, port, ANSWER_WITHIN_MS);
  return {
    observe: async () => {
      const reachable = (await line.ask({ do: 'state' }, z.object({}))) !== undefined;
      return { reachable, role: 'none', members: reachable ? [machine.name] : [], state: {} };
    },
    [Symbol.asyncDispose]: async () => line.close(),
  };
}

function apiOf(daemon: Daemon, ground: Infrastructure): System {
  const system = systemOf(daemon.name, [DEPLOYER, ...(daemon.after ?? [])]);
  const kind = Object.values(kinds).find(({ api }) => api.name === daemon.name);
  return {
    ...system,
    form: async (machines, options) => {
      await system.form(machines, options);
      await untilServedAt(ground.api, daemon, machines, options);
    },
    watch: (machine) => watchApi(machine, daemon),
    dataModels: kind === undefined ? {} : { orders: openstackOrders(kind, ground) },
  };
}

const listenerOf = (daemon: Daemon, { broker }: Infrastructure): System => ({
  ...systemOf(daemon.name, [DEPLOYER, ...(daemon.after ?? [])]),
  watch: (machine, _, allMachines = []) => watchRpc(machine, { daemon, broker, allMachines }),
});

const systemOf = (name: string, after: readonly string[]): Omit<System, 'watch'> => ({
  name,
  after,
  form: (machines, options) => formDaemon(name, machines, options),
  stop: (machines, options) => stopDaemon(name, machines, options),
  minPollIntervalMs: POLL_INTERVAL_MS,
  redundancy: openstackRedundancy,
  roles: [],
  dataModels: {},
});

/** Redundancy is full if every instance is reachable, and every RPC service replies to pings. */
function openstackRedundancy(observations: ReadonlyMap<string, Observation>): Redundancy {
  const silent = [...observations].flatMap(([name, { reachable, answers = true }]) => {
    if (!reachable) return [`${name} (gone)`];
    return answers === true ? [] : [`${name} (${answers === null ? 'not known' : 'running'})`];
  });
  const { size } = observations;
  const others = silent.length === 0 ? '' : `; not: ${silent.join(', ')}`;
  return {
    full: silent.length === 0,
    detail: `${size - silent.length} of ${size} answer${others}`,
  };
}
