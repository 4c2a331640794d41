import { basename } from 'node:path';
import { ATTACHED_SYSTEM } from '../core/cluster/attached-project.ts';
import type { PlannedContainer } from '../core/cluster/compose-plan.ts';
import { CLIENTS } from '../core/cluster/network.ts';
import { UsageError } from '../core/errors/errors.ts';
import type { System } from '../core/model/system.ts';
import type { ServicePlan, Topology } from '../core/model/topology.ts';
import { recipe } from '../core/schema/recipe.ts';
import { notesOn } from '../platforms/compose/project/notes.ts';
import { projectOf, serviceIn } from '../platforms/compose/project/project.ts';
import { allUp, CONTAINER_POLL_MS, watchContainers } from '../protocols/polling.ts';
import type { Server } from '../protocols/servers.ts';
import { formOf } from './form.ts';
import { protocolOf } from './members.ts';
import { type ComposeOptions, optionsSchema } from './options.ts';
import { type PlannedProject, planProject } from './plan.ts';
import { trafficOf, virtualTraffic } from './traffic.ts';

/** The name of the topology. */
export const COMPOSE = 'compose';

/** The system of all containers that no other system names, such as proxies. */
export const OTHERS = ATTACHED_SYSTEM;

/** Predictions and reports would take a system with one of these names for our own cluster. */
export const RESERVED_NAMES: readonly string[] = [
  COMPOSE,
  OTHERS,
  'ceph',
  'control-plane',
  'edge',
  'galera',
  'keystone',
  'ledger',
  'memcached',
  'messaging',
  'pacemaker',
  'rabbitmq',
  'redis',
];

/** A user's own Compose project, started as it is on machines that can lose power. */
export const compose = recipe({ word: COMPOSE, options: optionsSchema, make: composeTopology });

function composeTopology(options: ComposeOptions): Topology {
  const reserved = Object.keys(options.systems).find((name) => RESERVED_NAMES.includes(name));
  if (reserved !== undefined) {
    throw new UsageError(
      `expected systems with names of your own, found '${reserved}', which is a built-in system`,
      {
        hint: 'Name it by its purpose, such as db, mq or cache.',
      },
    );
  }
  const planned = planProject(options);
  const { plan } = planned;
  const onMachines = plan.containers.filter(({ machine }) => machine !== CLIENTS);
  const notes = notesOn(plan);
  const others: System = {
    name: OTHERS,
    // Compose has started them.
    form: async () => undefined,
    stop: async () => undefined,
    watch: watchContainers(OTHERS, 'none'),
    minPollIntervalMs: CONTAINER_POLL_MS,
    redundancy: allUp,
    traffic: virtualTraffic(planned.systems.flatMap(({ members }) => members.entries)),
    roles: [],
    dataModels: {},
  };
  const machines = [...Map.groupBy(onMachines, ({ machine }) => machine)].map(([name, own]) => ({
    name,
    services: own.map((container) => serviceOf(container, planned)),
  }));
  const hasOthers = machines.some(({ services }) =>
    services.some(({ system }) => system === OTHERS),
  );
  const systems = planned.systems.map(({ members, options: own }, index): System => {
    const protocol = protocolOf(own);
    const system = protocol.system(members, own);
    const { logIn: _, inspect: __, ...rest } = system;
    return {
      ...rest,
      name: members.name,
      after: [],
      stop: async () => undefined,
      parts: { nodes: idsOf(members.nodes), proxies: idsOf(members.entries) },
      traffic: trafficOf(members),
      form: formOf({ members, protocol, system }, plan.startWithinMs),
      notes: () => [...(index === 0 ? notes : []), ...(system.notes?.() ?? [])],
    };
  });
  return {
    name: COMPOSE,
    settings: {
      files: plan.source.files.map((path) => basename(path)).join(', '),
      ...(plan.source.profiles.length > 0 && { profiles: plan.source.profiles.join(', ') }),
      ...(plan.afterUp && { afterUp: basename(plan.afterUp.path) }),
      ...Object.fromEntries(
        planned.systems.map(({ members, options: own }) => [members.name, describe(own)]),
      ),
    },
    machines,
    needs: ['disks'],
    platform: plan,
    systems: [...systems, ...(hasOthers ? [others] : [])],
  };
}

const idsOf = (servers: readonly Server[]): readonly string[] => servers.map(({ id }) => id);

const describe = (options: PlannedProject['systems'][number]['options']): string =>
  [
    `${options.protocol} on ${options.nodes.join(', ')}`,
    ...('through' in options ? [`through ${options.through}`] : []),
    ...('tls' in options ? ['with TLS'] : []),
  ].join(', ');

/** For a container that reserves no memory: what a small server needs, with its helper container. */
const USUAL_MEMORY_MIB = 150;

/** Compose starts the container. The plan names it, for targets and for the check of this host's memory. */
function serviceOf(
  { id, service }: PlannedContainer,
  { plan, systems }: PlannedProject,
): ServicePlan {
  const {
    image = service,
    mem_reservation: reserved,
    deploy,
  } = serviceIn(projectOf(plan), service);
  const owners = systems.flatMap(({ members: { name, nodes, monitors } }) =>
    [...nodes, ...monitors]
      .filter((server) => server.id === id)
      .map(({ port }) => ({ name, port })),
  );
  const [owner, other] = owners;
  if (other !== undefined && other.name !== owner?.name) {
    throw new UsageError(
      `expected ${id} in one of the systems, found it in ${owner?.name} and ${other.name}`,
      {
        hint: 'A proxy belongs in `through`, which several systems may share.',
      },
    );
  }
  const entry = systems
    .flatMap(({ members }) => members.entries)
    .find((server) => server.id === id);
  const bytes = Number(deploy?.resources?.reservations?.memory ?? reserved ?? 0);
  return {
    name: id,
    system: owner?.name ?? OTHERS,
    image,
    port: owner?.port ?? entry?.port ?? 0,
    environment: () => ({}),
    arguments: () => [],
    // Its image's volumes are not known yet, so any container may have data.
    data: ['/'],
    memoryMiB: Math.ceil(bytes / 2 ** 20) || USUAL_MEMORY_MIB,
  };
}
