import { z } from 'zod';
import { allAfterSettled } from '../../../core/async/all-after-settled.ts';
import type { PollResult } from '../../../core/async/eventually.ts';
import type { Host, Machine } from '../../../model/cluster/machine.ts';
import {
  servicesOf,
  startUnlessRunning,
  stopIfRunning,
  whileRunning,
} from '../../../model/scenario/forming.ts';
import { assertAlive } from '../../../model/scenario/plain-system.ts';
import {
  anyValueOf,
  type FormOptions,
  type Observation,
  type Redundancy,
  type System,
  type Watcher,
} from '../../../model/scenario/system.ts';
import { kinds } from '../../../protocols/openstack/resources/index.ts';
import { openGatewayConnection } from '../clients/gateway-connection.ts';
import { openstackGuests } from './clients/guests.ts';
import { openstackOrders } from './clients/orders.ts';
import { type Daemon, DEPLOYER, DEPLOYER_PORT, HYPERVISOR, HYPERVISOR_PORT } from './daemons.ts';
import type { Infrastructure } from './infrastructure.ts';
import { listsVersions, watchApi } from './watch/api.ts';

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
    parts: { nodes: [daemon.name], proxies: ['haproxy'] },
    dataModels: kind === undefined ? {} : { orders: openstackOrders(kind, ground) },
  };
}

const listenerOf = (daemon: Daemon, { broker }: Infrastructure): System => ({
  ...systemOf(daemon.name, [DEPLOYER, ...(daemon.after ?? [])]),
  watch: (machine, _, allMachines = []) => watchRpc(machine, { daemon, broker, allMachines }),
  states: anyValueOf('broker', 'through', 'pingedEveryMs', 'listed'),
});

const systemOf = (name: string, after: readonly string[]): Omit<System, 'watch'> => ({
  name,
  after,
  form: (machines, options) => formDaemon(name, machines, options),
  stop: (machines, options) => stopDaemon(name, machines, options),
  minPollIntervalMs: POLL_INTERVAL_MS,
  redundancy: openstackRedundancy,
  roles: [],
  states: {},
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

/** Twenty processes load at once. */
const FORM_WITHIN_MS = 240_000;
const STOP_WITHIN_MS = 45_000;

/** Starts the stopped instances, and waits until each has opened its port. */
async function formDaemon(
  name: string,
  machines: readonly Machine[],
  options: FormOptions,
): Promise<void> {
  const services = servicesOf(machines, name, [name]);
  await allAfterSettled(services.map(startUnlessRunning));
  options.progress(`waiting for ${name}`);
  const poll = async (): Promise<PollResult<true>> => {
    const reached = await Promise.all(services.map((service) => service.reach()));
    const closed = services.filter((_, index) => reached[index] !== 'accepts');
    return closed.length === 0
      ? { done: true }
      : { state: `not on ${closed.map(({ machine }) => machine).join(', ')}` };
  };
  await whileRunning(`${name} accepts`, poll, { ...waitOptions(options), services });
}

/**
 * Waits until an API responds on each machine and at the virtual IP. An open port is not enough:
 * uWSGI opens it before it loads.
 */
async function untilServedAt(
  addressOfAll: (machine: Host) => string,
  daemon: Daemon,
  machines: readonly Machine[],
  options: FormOptions,
): Promise<void> {
  const services = servicesOf(machines, daemon.name, [daemon.name]);
  const own = machines.map(({ address }) => address);
  for (const address of new Set([...own, ...machines.map(addressOfAll)])) {
    const poll = async (): Promise<PollResult<true>> =>
      (await listsVersions(address, daemon)) ? { done: true } : { state: 'no list of versions' };
    const what = `${daemon.name} responds at ${address}`;
    await whileRunning(what, poll, { ...waitOptions(options), services });
  }
}

const waitOptions = (options: FormOptions) => ({
  ...options,
  withinMs: FORM_WITHIN_MS,
  everyMs: 500,
  assertAlive,
});

async function stopDaemon(
  name: string,
  machines: readonly Machine[],
  { progress }: FormOptions,
): Promise<void> {
  progress(`stopping ${name}`);
  await allAfterSettled(
    servicesOf(machines, name, [name]).map((service) => stopIfRunning(service, STOP_WITHIN_MS)),
  );
}

/**
 * The ping interval for an unresponsive service: a ping waits 3 s, and the next is sent with the
 * next poll.
 */
const PINGED_EVERY_MS = 4_000;

const stateSchema = z.object({
  broker: z.string().nullable(),
  process: z.string(),
  target: z.object({ exchange: z.string(), topic: z.string(), server: z.string() }),
});

const pongSchema = z.object({ answers: z.boolean().nullable(), listed: z.string().nullable() });

const gone: Observation = { reachable: false, role: 'none', members: [], state: {} };

interface RpcOptions {
  readonly daemon: Daemon;
  /** The system that carries the pings. */
  readonly broker: string;
  /** All machines, including the deployer. */
  readonly allMachines: readonly Host[];
}

/**
 * Polls one service with two requests. Its own process reports that it is alive, and which broker
 * node it uses. The deployer reports whether it replies to pings and, if not, its state in the
 * project's service list.
 */
function watchRpc(machine: Machine, { daemon, broker, allMachines }: RpcOptions): Watcher {
  const deployer = allMachines.find(({ name }) => name === DEPLOYER);
  if (deployer === undefined) throw new RangeError(`${daemon.name} runs without ${DEPLOYER}`);
  const own = openGatewayConnection(machine, daemon.port, ANSWER_WITHIN_MS);
  const outside = openGatewayConnection(deployer, DEPLOYER_PORT, ANSWER_WITHIN_MS);
  return {
    observe: async () => {
      const state = await own.ask({ do: 'state' }, stateSchema);
      if (state === undefined) return gone;
      const { process, target } = state;
      const question = { do: 'pong', service: daemon.name, process, target };
      const { answers = null, listed = null } = (await outside.ask(question, pongSchema)) ?? {};
      return {
        reachable: true,
        role: 'none',
        members: [machine.name],
        answers,
        state: {
          broker: state.broker,
          through: broker,
          pingedEveryMs: PINGED_EVERY_MS,
          ...(listed === null ? {} : { listed }),
        },
      };
    },
    [Symbol.asyncDispose]: async () => {
      own.close();
      outside.close();
    },
  };
}
