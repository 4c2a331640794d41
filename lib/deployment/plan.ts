import { resolve } from 'node:path';
import type { ComposePlan } from '../core/cluster/compose-plan.ts';
import type { Machine } from '../core/cluster/machine.ts';
import { allParts } from '../core/cluster/parts.ts';
import { UsageError } from '../core/errors/errors.ts';
import { maskerOf } from '../core/text/masker.ts';
import { isHostIn, toAddress } from '../platforms/compose/project/addresses.ts';
import { secretsOf } from '../platforms/compose/project/masking.ts';
import { planNamespaces } from '../platforms/compose/project/namespaces.ts';
import {
  placeContainers,
  refuseUpgrade,
  replicasNamed,
} from '../platforms/compose/project/placement.ts';
import { readProject } from '../platforms/compose/project/read.ts';
import { credentialOf, type Reference } from '../platforms/compose/project/secrets.ts';
import type { Members } from '../protocols/members.ts';
import type { SystemOptions } from '../protocols/options.ts';
import type { Server } from '../protocols/servers.ts';
import { endpoints } from './directory.ts';
import { protocolOf, type SystemServers, serversOfSystem } from './members.ts';
import { type ComposeOptions, whyNoReference } from './options.ts';
import { planScript } from './script.ts';

export const START_WITHIN_MS = 120_000;

/** A project on machines, and its systems. */
export interface PlannedProject {
  readonly plan: ComposePlan;
  readonly systems: readonly { readonly members: Members; readonly options: SystemOptions }[];
}

/**
 * Lets Compose resolve a project, and places it on machines.
 *
 * @throws UsageError for any input with which it could not start
 */
export function planProject(options: ComposeOptions): PlannedProject {
  const {
    files,
    envFiles = [],
    profiles = [],
    machines = {},
    startWithin = START_WITHIN_MS,
    afterUp,
    operatorStarts = [],
  } = options;
  const source = {
    files: files.map((path) => resolve(path)),
    envFiles: envFiles.map((path) => resolve(path)),
    profiles,
  };
  const read = readProject(source);
  const clients = Object.values(options.systems).flatMap((one) =>
    one.protocol === 'client' ? one.client : [],
  );
  const placed = placeContainers(read.project, { machines, clients }).map((one) => ({
    ...one,
    dataFolders: [],
  }));
  const { pools, namespaces } = planNamespaces(read.project, placed, machines);
  const credential = (reference: Reference, servers: readonly Server[]): string => {
    const services = placed
      .filter(({ id }) => servers.some((one) => one.id === id))
      .map(({ service }) => service);
    return credentialOf(reference, [...new Set(services)], read);
  };
  const systems = Object.entries(options.systems).map(([name, own]) =>
    naming(name, () => {
      const servers = serversOfSystem({ containers: placed, namespaces }, own);
      const stray = servers.entries.find(
        ({ address }) => ![...pools.values()].some(({ subnet }) => isHostIn(subnet, address)),
      );
      if (stray !== undefined) {
        const subnets = [...pools.values()].map(
          ({ subnet }) => `${toAddress(subnet.first)}/${subnet.prefixLength}`,
        );
        throw new UsageError(
          `expected an address in the project's networks (${subnets.join(', ')}), found ${stray.address}`,
          {
            hint: 'With host networking, give each machine its `address`.',
          },
        );
      }
      return {
        name,
        own,
        servers,
        secrets: passwordsOf(own, servers).map(([reference, of]) => credential(reference, of)),
      };
    }),
  );
  const firstAddresses = namespaces.flatMap(({ interfaces }) => interfaces[0]?.address ?? []);
  const secrets = secretsOf(
    read,
    systems.flatMap((system) => system.secrets),
  );
  const plan: ComposePlan = {
    name: 'compose',
    parts: { has: allParts },
    images: [],
    startsServices: true,
    refuseUpgrade: (step) => refuseUpgrade(step, placed),
    source,
    project: read.project,
    namespaces,
    startWithinMs: startWithin,
    containers: placed.map((one) => ({
      ...one,
      dataFolders: systems
        .filter(({ servers }) => servers.nodes.some(({ id }) => id === one.id))
        .flatMap(({ own }) => own.data ?? []),
    })),
    networks: [...pools.values()].map(({ subnet: _, next: __, ...network }) => network),
    reachable: [
      ...new Set([
        ...firstAddresses,
        ...systems.flatMap(({ servers }) => servers.entries.map(({ address }) => address)),
      ]),
    ],
    storesData: systems
      .filter(({ own }) => protocolOf(own).storesData)
      .flatMap(({ servers }) => servers.nodes.map(({ id }) => id)),
    afterUp: afterUp === undefined ? undefined : planScript(resolve(afterUp), source),
    operatorStarts: operatorStarts
      .flatMap((name) => replicasNamed(placed, name))
      .map(({ id }) => id),
    passwords: new Map(systems.map((system) => [system.name, system.secrets])),
    secrets,
    mask: maskerOf(secrets),
  };
  return {
    plan,
    systems: systems.map(({ name, own, servers: planned }) => {
      let running: readonly Machine[] = [];
      const followed = (server: Server): Server => ({
        ...server,
        get aliases() {
          const machine = running.find((one) => one.name === server.machine);
          return [...server.aliases, ...(machine?.newAliases ?? [])];
        },
      });
      const servers = {
        ...planned,
        nodes: planned.nodes.map(followed),
        monitors: planned.monitors.map(followed),
      };
      const named =
        servers.entries.length > 0 ? servers.entries : [...servers.nodes, ...servers.monitors];
      const endpointOf = naming(name, () =>
        endpoints(plan, 'tls' in own ? own.tls : undefined, named),
      );
      const members: Members = {
        name,
        ...servers,
        endpointOf,
        mask: plan.mask,
        follow: (machines) => {
          running = machines;
        },
        credential: (reference, of = servers.nodes) =>
          naming(name, () => credential(reference, of)),
      };
      return { members, options: own };
    }),
  };
}

/** The references to a system's passwords, each with the servers whose environment may have it. */
function passwordsOf(
  options: SystemOptions,
  { nodes, monitors }: SystemServers,
): readonly (readonly [Reference, readonly Server[]])[] {
  const all = [
    [options.password, nodes],
    [protocolOf(options).monitors?.given(options).password, monitors],
  ] as const;
  return all.flatMap(([reference, of]) => {
    const why = whyNoReference(reference);
    if (why !== undefined)
      throw new UsageError(why, { hint: 'docs/compose.md shows how to refer to credentials.' });
    return reference === undefined ? [] : [[reference, of] as const];
  });
}

/** Names the system in a message about its options. */
function naming<T>(system: string, act: () => T): T {
  try {
    return act();
  } catch (cause) {
    if (!(cause instanceof UsageError)) throw cause;
    throw new UsageError(`in the systems, ${system}: ${cause.message}`, {
      hint: cause.hint,
      cause,
    });
  }
}
