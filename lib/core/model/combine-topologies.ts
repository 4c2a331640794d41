import type { Host } from '../cluster/machine.ts';
import { UsageError } from '../errors/errors.ts';
import type { MachinePlan, ServicePlan, Topology } from './topology.ts';

export interface TogetherOptions {
  /** The name of the combined topology. */
  readonly name: string;
  /** The prefix of the machine names. They are numbered from 1. */
  readonly machine: string;
}

/**
 * Puts several topologies on the same machines: the first machine runs the services of each
 * topology's first machine, and so on. Systems are formed in the given order, or in parallel if
 * their `after` allows it, and stopped in reverse.
 *
 * A machine also keeps its name from each topology as an alias. So edge-2 in a user's file still
 * means the second machine, and node names in the data of an image stay valid.
 */
export function together(
  { name, machine }: TogetherOptions,
  ...topologies: readonly Topology[]
): Topology {
  const names = namesOf(machine, topologies);
  const machines = names.map((own, index) => {
    const parts = topologies.map((topology) => partOf(topology, index, names));
    const services = inOneProcessTable(parts.flatMap((part) => part.services));
    assertNoConflicts(own, services);
    const aliases = parts.flatMap((part) => [part.name, ...(part.aliases ?? [])]);
    return { name: own, aliases: [...new Set(aliases)], services };
  });
  return { ...merged(name, topologies), machines };
}

/** Puts several topologies in one network, each on separate machines. */
export const beside = (name: string, ...topologies: readonly Topology[]): Topology => ({
  ...merged(name, topologies),
  machines: topologies.flatMap((topology) =>
    topology.machines.map((plan, index) => ({
      ...partOf(
        topology,
        index,
        topology.machines.map((own) => own.name),
      ),
      name: plan.name,
    })),
  ),
});

/** Makes a topology form as soon as these systems are running, or at once if the list is empty. */
export const after = (names: readonly string[], topology: Topology): Topology => ({
  ...topology,
  systems: topology.systems.map((system, index) => ({
    ...system,
    after: [...names, ...(system.after ?? topology.systems.slice(0, index).map((one) => one.name))],
  })),
});

function namesOf(machine: string, topologies: readonly Topology[]): readonly string[] {
  const counts = new Set(topologies.map(({ machines }) => machines.length));
  const [count] = counts;
  if (count !== undefined && counts.size === 1) {
    return Array.from({ length: count }, (_, index) => `${machine}-${index + 1}`);
  }
  const found = topologies.map(({ name, machines }) => `${name}: ${machines.length}`);
  throw new UsageError(
    `together: expected topologies with the same number of machines, found ${found.join(', ') || 'none'}`,
    { hint: 'Use beside() for systems that need a different number of machines.' },
  );
}

/**
 * One topology's part of a machine. Its services see only the machines of that topology as peers.
 */
function partOf({ machines }: Topology, index: number, names: readonly string[]): MachinePlan {
  const part = machines[index];
  if (part === undefined) throw new RangeError(`no machine ${index + 1}`);
  const own = names.slice(0, machines.length);
  const peers = (all: readonly Host[]) => all.filter((host) => own.includes(host.name));
  const services = part.services.map(
    (service): ServicePlan => ({
      ...service,
      environment: (self, all) => service.environment(self, peers(all)),
      arguments: (self, all) => service.arguments(self, peers(all)),
    }),
  );
  return { ...part, services };
}

/**
 * If one service checks for processes by name, all services on its machine must share a PID
 * namespace.
 */
function inOneProcessTable(services: readonly ServicePlan[]): readonly ServicePlan[] {
  if (!services.some(({ seesProcesses }) => seesProcesses)) return services;
  return services.map((service) => ({
    ...service,
    seesProcesses: true,
    // tini is no longer PID 1, and would warn about that.
    environment: (self, all) => ({ ...service.environment(self, all), TINI_SUBREAPER: '1' }),
  }));
}

function merged(name: string, topologies: readonly Topology[]): Omit<Topology, 'machines'> {
  const settings = topologies.flatMap((topology) =>
    Object.entries(topology.settings).map(
      ([key, value]) => [`${topology.name} ${key}`, value] as const,
    ),
  );
  const systems = topologies.flatMap((topology) => topology.systems);
  const twice = repeated(systems.map((system) => system.name));
  if (twice !== undefined) {
    throw new UsageError(`${name}: expected each system once, found ${twice} twice`, {
      hint: 'Reports and targets identify a system by its name, so names must be unique.',
    });
  }
  return { name, settings: Object.fromEntries(settings), systems };
}

/** The services of one machine share its network, so their ports and names must be unique. */
function assertNoConflicts(machine: string, services: readonly ServicePlan[]): void {
  const name = repeated(services.map((service) => service.name));
  const port = repeated(services.map((service) => service.port));
  if (name === undefined && port === undefined) return;
  throw new UsageError(
    `${machine}: expected services with unique names and ports, found two ${name === undefined ? `at port ${port}` : `called ${name}`}`,
    { hint: 'Each service is a container in the network namespace of its machine.' },
  );
}

const repeated = <T>(values: readonly T[]): T | undefined =>
  values.find((value, index) => values.indexOf(value) !== index);
