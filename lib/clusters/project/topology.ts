import { basename } from 'node:path';
import type { z } from 'zod';
import { UsageError } from '../../core/errors/errors.ts';
import { type Builder, recipe } from '../../core/schema/recipe.ts';
import { shortList } from '../../core/text/wording.ts';
import { fenceByBmcs } from '../../faults/power/bmc-fencing.ts';
import { ATTACHED_SYSTEM } from '../../model/cluster/attached-project.ts';
import { CLIENTS } from '../../model/cluster/network.ts';
import type { PlatformPlan } from '../../model/cluster/platform-plan.ts';
import { type PlannedContainer, pathOf, serviceNameOf } from '../../model/deployment/plan.ts';
import type { DeploymentPlatform, OwnOptions } from '../../model/deployment/platform.ts';
import type { UserProject } from '../../model/deployment/project.ts';
import type { System } from '../../model/scenario/system.ts';
import type { ServicePlan, Topology } from '../../model/scenario/topology.ts';
import {
  allUp,
  CONTAINER_POLL_MS,
  containerStates,
  watchContainers,
} from '../../protocols/polling.ts';
import { serverOn } from '../../protocols/servers.ts';
import { systemOf } from './active-passive.ts';
import { type Deployed, withRevisions } from './applied-revisions.ts';
import { protocolOf } from './directory.ts';
import { formOf, healthChecksOf } from './form.ts';
import { withMaskedErrors } from './masked-errors.ts';
import { type CommonOptions, commonOptions } from './options.ts';
import { type PlannedProject, planProject } from './plan.ts';
import { trafficOf, virtualTraffic } from './traffic.ts';

/** The system of all containers that no other system names, such as proxies. */
export const OTHERS = ATTACHED_SYSTEM;

/** The topology of a user's own deployment on a platform. */
export const deploymentTopology = <Own extends OwnOptions>(
  platform: DeploymentPlatform<Own>,
  isBuiltIn: (system: string) => boolean = () => false,
): Builder<Own & CommonOptions, Topology> => {
  const all: z.ZodType = platform.options.extend(commonOptions(platform.wording).shape);
  // Zod cannot infer the type of an extended object whose keys it does not know.
  const options = all as z.ZodType<Own & CommonOptions>;
  return recipe({
    word: platform.name,
    options,
    make: (given) => topologyOn(platform, given, isBuiltIn),
  });
};

function topologyOn(
  platform: DeploymentPlatform,
  options: CommonOptions,
  isBuiltIn: (system: string) => boolean,
): Topology {
  // Built-in names are reserved: predictions and reports would mistake such a system for a built-in cluster.
  const reserved = Object.keys(options.systems).find((name) => name === OTHERS || isBuiltIn(name));
  if (reserved !== undefined) {
    throw new UsageError(
      `expected systems with names of your own, found '${reserved}', which is a built-in system`,
      {
        hint: 'Name it by its purpose, such as db, mq or cache.',
      },
    );
  }
  const project = platform.read(options);
  const own: Deployed = { project, options, ...planProject(project, options) };
  deployed.set(own.plan, own);
  return {
    ...topologyOf(own),
    withRevisions: (plans) => {
      const all = new Map([...plans].map(([key, plan]) => [key, deployedAs(plan)]));
      const { revisions, ...run } = withRevisions(own, all, platform);
      return { ...topologyOf(run), revisions };
    },
  };
}

const deployed = new WeakMap<PlatformPlan, Deployed>();

function deployedAs(plan: PlatformPlan): Deployed {
  const found = deployed.get(plan);
  if (found === undefined) throw new RangeError(`${plan.name} is no user's deployment`);
  return found;
}

function topologyOf(planned: Deployed): Topology {
  const { plan, project, options } = planned;
  const names = new Set(plan.namespaces.map(({ machine }) => machine));
  names.delete(CLIENTS);
  const others: System = {
    name: OTHERS,
    // The platform has started them.
    form: async () => undefined,
    stop: async () => undefined,
    watch: watchContainers(OTHERS, 'none'),
    minPollIntervalMs: CONTAINER_POLL_MS,
    redundancy: allUp,
    traffic: virtualTraffic(planned.systems.flatMap(({ members }) => members.entries)),
    roles: [],
    states: containerStates(
      plan.containers.filter((one) => serviceOf(one, planned, project).system === OTHERS),
    ),
    dataModels: {},
  };
  const machines = [...names].map((name) => ({
    name,
    ...(plan.heldBack?.includes(name) && { isAbsent: true as const }),
    services: plan.containers
      .filter(({ machine }) => machine === name)
      .map((container) => serviceOf(container, planned, project)),
  }));
  const hasOthers = machines.some(({ services }) =>
    services.some(({ system }) => system === OTHERS),
  );
  const systems = planned.systems.map(({ members, options: own }, index): System => {
    const protocol = protocolOf(own);
    const system = withMaskedErrors(systemOf(protocol, members, own), members.mask);
    const { logIn, inspect: _, connect: __, ...rest } = system;
    const logInAt: System['logInAt'] = async (machine) =>
      logIn?.(serverOn([...members.nodes, ...members.monitors], machine), machine);
    return {
      traffic: trafficOf(members),
      ...rest,
      // The login of an active/passive system goes to whichever node is active.
      ...(logIn && !own.activePassive && { logInAt }),
      ...('preloadMiB' in own && { preloadMiB: own.preloadMiB }),
      ...(own.cache && { isCache: true }),
      healthChecks: healthChecksOf({ members, system }),
      name: members.name,
      mask: members.mask,
      ...(protocol.images && { images: protocol.images }),
      after: [],
      ...(plan.bmcs && { fencing: fenceByBmcs }),
      follow: members.changes?.follow,
      stop: async () => undefined,
      parts: { nodes: members.nodes.map(pathOf), proxies: members.entries.map(pathOf) },
      form: formOf({ members, protocol, system }, plan.startWithinMs),
      notes: () => [
        ...(index === 0 ? [...operatorNotes(plan.operatorStarts), ...plan.notes] : []),
        ...(system.notes?.() ?? []),
      ],
    };
  });
  return {
    name: plan.name,
    settings: {
      ...project.settings,
      ...(options.heldBack && { heldBack: options.heldBack.join(', ') }),
      ...(plan.bmcs && { bmcs: plan.bmcs.map(({ machine }) => machine).join(', ') }),
      ...(plan.afterUp && { afterUp: basename(plan.afterUp.path) }),
      ...Object.fromEntries(
        planned.systems.map(({ members, options: own }) => [members.name, describe(own)]),
      ),
    },
    machines,
    needs: ['disks', ...(plan.needs ?? []), ...(plan.bmcs ? TO_CUT_POWER : [])],
    platform: plan,
    systems: [...systems, ...(hasOthers ? [others] : [])],
  };
}

const TO_CUT_POWER = ['network-rules', 'socket-destroy'] as const;

const operatorNotes = (services: readonly string[] = []): readonly string[] =>
  services.length === 0
    ? []
    : [
        `after a boot or a crash, Blackstart starts these services as an operator would (\`operatorStarts\`); the times do not include the wait for that operator: ${shortList(services)}`,
      ];

const describe = (options: PlannedProject['systems'][number]['options']): string =>
  [
    `${options.protocol} on ${options.nodes.join(', ')}`,
    ...('through' in options ? [`through ${options.through}`] : []),
    ...('preloadMiB' in options ? [`filled with ${options.preloadMiB} MiB`] : []),
    ...(options.cache ? ['as a cache'] : []),
    ...('tls' in options ? ['with TLS'] : []),
  ].join(', ');

/** For a container that reserves no memory: what a small server needs, with its helper container. */
const USUAL_MEMORY_MIB = 150;

/** The platform starts the service. The plan names it, for targets and for the check of this host's memory. */
function serviceOf(
  { id, service }: PlannedContainer,
  { systems }: PlannedProject,
  { services }: UserProject,
): ServicePlan {
  const { image = service, reservedBytes = 0 } =
    services.find(({ name }) => name === service) ?? {};
  const owners = systems.flatMap(({ members: { name, nodes, monitors }, options }) =>
    [...nodes, ...monitors]
      .filter((server) => server.id === id)
      .map(({ port }) => ({ name, port, isMoved: options.activePassive })),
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
  return {
    name: serviceNameOf({ id }),
    system: owner?.name ?? OTHERS,
    image,
    port: owner?.port ?? entry?.port ?? 0,
    ...(owner?.isMoved && { port: 0, activePort: owner.port }),
    environment: () => ({}),
    arguments: () => [],
    // Its image's volumes are not known yet, so any container may have data.
    data: ['/'],
    memoryMiB: Math.ceil(reservedBytes / 2 ** 20) || USUAL_MEMORY_MIB,
  };
}
