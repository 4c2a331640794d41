import { z } from 'zod';
import { UsageError } from '../../../core/errors/errors.ts';
import { sum } from '../../../core/lists.ts';
import { OWN_IMAGE } from '../../../model/cluster/image-name.ts';
import { CLIENTS } from '../../../model/cluster/network.ts';
import type { Refusal } from '../../../model/cluster/platform-plan.ts';
import {
  type PlacedContainer,
  type Replica,
  replicasNamed,
} from '../../../model/deployment/plan.ts';
import { isAwaitedJob, type Project, serviceIn } from './project.ts';
import { WORDING } from './wording.ts';

/** A machine that the user has declared. */
export const machineSchema = z.strictObject({
  services: z
    .array(z.string())
    .readonly()
    .describe('Its services, or single replicas such as redis-2.'),
  address: z
    .string()
    .exactOptional()
    .describe(
      'Its address for host networking, such as 10.0.0.11/24. Default: a free private one.',
    ),
  interface: z
    .string()
    .exactOptional()
    .describe('The name of its network interface. Default: eth0.'),
  sysctls: z
    .record(z.string(), z.union([z.string(), z.number()]))
    .exactOptional()
    .describe('Its net.* kernel settings. Default: those of Docker.'),
});

export type MachineOptions = z.output<typeof machineSchema>;

export interface PlacementOptions {
  readonly machines: Readonly<Record<string, MachineOptions>>;
  /** Services that generate load. No fault affects them. */
  readonly clients: readonly string[];
}

/** Each has a helper container and a share of the run's subnet. */
const MAX_CONTAINERS = 32;

/** The clients' name in partitions, and the name of the disk store. */
const RESERVED: readonly string[] = [CLIENTS, 'rack'];

const CLIENT_HINT =
  'Add a service that runs your client, as in docs/guides/compose-client.md. If it has a profile, name that in `profiles`.';

/** Gives each container a machine and a network namespace. By default it gets its own of both. */
export function placeContainers(
  project: Project,
  { machines, clients }: PlacementOptions,
): readonly PlacedContainer[] {
  const all = replicasOf(project);
  const declared = new Map<string, string>();
  const groups = [
    ...Object.entries(machines).map(([name, { services }]) => [name, services] as const),
    [CLIENTS, clients] as const,
  ];
  for (const [machine, services] of groups) {
    for (const { id } of services.flatMap((name) =>
      replicasNamed(all, name, machine === CLIENTS ? CLIENT_HINT : WORDING.hints.unknownService),
    )) {
      const other = declared.get(id) ?? machine;
      if (other !== machine)
        throw placementError(`expected ${id} on one machine, found it on ${other} and ${machine}`);
      declared.set(id, machine);
    }
  }
  const machineOf = (replica: Replica, depth = 0): string => {
    const partner = depth < all.length ? partnerOf(replica, all, project) : undefined;
    return (
      declared.get(replica.id) ??
      (partner === undefined ? replica.id : machineOf(partner, depth + 1))
    );
  };
  const namespaceOf = (replica: Replica): string => {
    const { network_mode: mode } = serviceIn(project, replica.service);
    if (mode === 'host')
      return machineOf(replica) === CLIENTS ? replica.id : hostNamespace(machineOf(replica));
    const owner = joinedBy(mode, all);
    if (owner === undefined) return replica.id;
    if (machineOf(owner) === machineOf(replica)) return namespaceOf(owner);
    throw placementError(
      `expected ${replica.id} on the machine of ${owner.id}, whose network it shares`,
    );
  };
  const placed = all.map((one) => ({
    ...one,
    machine: machineOf(one),
    namespace: namespaceOf(one),
  }));
  const clash =
    placed.find(({ id, machine }) =>
      declared.has(id)
        ? false
        : machine === id && (Object.hasOwn(machines, id) || RESERVED.includes(id)),
    )?.id ?? Object.keys(machines).find((name) => RESERVED.includes(name));
  if (clash === undefined) return placed;
  throw placementError(`expected a machine name that is not taken, found ${clash}`);
}

/** The id of a machine's own network namespace. No service can have this name. */
export const hostNamespace = (machine: string): string => `${machine}:host`;

/** Every container of a project, in the order of the services' names. */
function replicasOf(project: Project): readonly Replica[] {
  const counts = Object.entries(project.services).map(
    ([service, { deploy, scale }]) => [service, deploy?.replicas ?? scale ?? 1] as const,
  );
  const total = sum(counts, ([, count]) => count);
  if (total === 0 || total > MAX_CONTAINERS) {
    throw new UsageError(
      `expected a project with 1 to ${MAX_CONTAINERS} containers, found ${total}`,
      {
        hint: 'Choose the services to test with profiles.',
      },
    );
  }
  const all = counts.flatMap(([service, count]) =>
    Array.from({ length: count }, (_, index) => ({
      service,
      id: count === 1 ? service : `${service}-${index + 1}`,
    })),
  );
  const twice = all.find(({ id }, index) => all.findIndex((other) => other.id === id) !== index);
  if (twice === undefined) return all;
  throw placementError(
    `expected unique container names, found a service and a replica named ${twice.id}`,
  );
}

/** The container that a setting such as `service:db` refers to. */
export const joinedBy = <One extends Replica>(
  setting: string | undefined,
  all: readonly One[],
): One | undefined => all.find(({ service }) => setting === `service:${service}`);

/**
 * The container on whose machine another one must be: it shares its namespaces or volumes, or it is
 * a job that prepares a volume for it alone.
 */
function partnerOf(
  { service }: Replica,
  all: readonly Replica[],
  project: Project,
): Replica | undefined {
  const { network_mode: network, pid, ipc } = serviceIn(project, service);
  const joined = [network, pid, ipc].map((one) => joinedBy(one, all)).find(Boolean);
  if (joined !== undefined || !isAwaitedJob(project, service)) return joined;
  const sourcesOf = (name: string) =>
    (serviceIn(project, name).volumes ?? []).flatMap(({ source }) => source ?? []);
  const users = all.filter(
    (other) =>
      !isAwaitedJob(project, other.service) &&
      sourcesOf(other.service).some((one) => sourcesOf(service).includes(one)),
  );
  return users.length === 1 ? users[0] : undefined;
}

const placementError = (message: string): UsageError =>
  new UsageError(message, {
    hint: 'Place the services with `machines`; see docs/guides/compose.md.',
  });

/** An upgrade gives an image to each container of its target. */
export function refuseUpgrade(
  { version, service }: { readonly version: string; readonly service: string | undefined },
  containers: readonly { readonly machine: string }[],
): Refusal | undefined {
  if (!version.startsWith(OWN_IMAGE)) {
    return {
      message: `expected an image for a Compose project, found the version ${version}`,
      hint: 'For example upgrade: { image: mariadb:11.8 }.',
    };
  }
  const machines = containers.map(({ machine }) => machine).filter((name) => name !== CLIENTS);
  if (service !== undefined || new Set(machines).size === machines.length) return undefined;
  return {
    message: 'expected a target with a service, because a machine has several containers',
    hint: 'Each of them would get this image.',
  };
}
