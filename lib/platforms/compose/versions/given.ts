// What a run makes of a project, without Docker. A gate asks this to learn which changes its runs exercise.
import { readdirSync, statSync } from 'node:fs';
import { CLIENTS } from '../../../core/cluster/network.ts';
import type { PlannedContainer } from '../../../core/deployment/plan.ts';
import { forRun } from '../project/builds.ts';
import { planNamespaces } from '../project/namespaces.ts';
import { type PlacementOptions, placeContainers } from '../project/placement.ts';
import type { Definition } from '../project/plan.ts';
import { type Project, projectSchema, serviceIn } from '../project/project.ts';
import { mountForRun, projectForRun } from '../project/rewrite.ts';
import { planStorage } from '../project/storage.ts';

/** In place of a name that each run chooses. */
const OF_THE_RUN = '(chosen by the run)';

/**
 * The project that Compose starts, with the user's names for its services. A copy has the path of its
 * original, unless that is empty. It has no images, because `takenOver` has those.
 */
export function startedProject(project: Project, options: PlacementOptions): Project {
  const containers = containersOf(project, options);
  const { stores, mounts } = planStorage({ project, containers }, () => []);
  const started = projectForRun({ project, containers }, ({ id, service }) => ({
    hookImage: (index) => serviceIn(project, service).pre_start?.[index]?.image,
    name: OF_THE_RUN,
    image: OF_THE_RUN,
    namespace: OF_THE_RUN,
    idle: [OF_THE_RUN],
    labels: {},
    environment: {},
    scheduling: {},
    securityOptions: serviceIn(project, service).security_opt,
    mounts: (mounts.get(id) ?? []).map(({ mount, store }) => {
      if (store === undefined) return mount;
      const volume = `${OF_THE_RUN} ${stores.indexOf(store)}`;
      const { copyOf } = store;
      return mountForRun(mount, { volume, copy: copyOf && (isEmpty(copyOf) ? volume : copyOf) });
    }),
  }));
  const { services, configs, secrets } = projectSchema.parse({ ...started, name: project.name });
  const nameOf = (id: string) => containers.find((one) => one.id === id)?.service ?? id;
  return {
    name: project.name,
    networks: {},
    volumes: {},
    services: Object.fromEntries(
      // The first replica represents its service, because only it has the hooks.
      Object.entries(services)
        .toReversed()
        .map(([id, { image: _, depends_on: needed = {}, ...rest }]) => {
          const named = Object.entries(needed).map(([other, how]) => [nameOf(other), how]);
          return [nameOf(id), { ...rest, depends_on: Object.fromEntries(named) }];
        }),
    ),
    configs,
    secrets,
  };
}

/**
 * What Blackstart itself provides for a project: machines, networks, storage, images and client
 * processes. It reads no files.
 *
 * @throws UsageError if the project cannot be placed
 */
export function takenOver(project: Project, options: PlacementOptions): Definition {
  const containers = containersOf(project, options);
  // A run has its own networks. Only a suffix in DNS remains of their names.
  const networks = Object.fromEntries(
    Object.entries(project.networks).map(([key, { name: _, ...network }]) => [key, network]),
  );
  const { pools, namespaces } = planNamespaces(
    { ...project, networks },
    containers,
    options.machines,
  );
  const { mounts } = planStorage({ project, containers }, () => []);
  return {
    // The order is only a side effect of settings such as `internal`, which a run does not apply.
    namespaces: namespaces.map(({ lookupOrder: _, ...namespace }) => namespace),
    networks: [...pools.values()].map(({ name: _, next: __, ...network }) => network),
    containers: containers.map((container) => {
      const { build, image, platform, entrypoint, command } = serviceIn(project, container.service);
      const builder = Object.values(project.services).find(
        (one) => one.build !== undefined && one.image === image,
      );
      const built = build ?? builder?.build;
      return {
        ...container,
        platform,
        image: built === undefined ? image : forRun(built),
        ...(container.machine === CLIENTS && { entrypoint, command }),
        mounts: (mounts.get(container.id) ?? []).map(({ mount, store }) => ({
          target: mount.target,
          isReadOnly: mount.read_only === true,
          machine: store?.machine,
          tmpfs: store?.tmpfs,
          source: store?.copyOf,
        })),
      };
    }),
  };
}

const containersOf = (project: Project, options: PlacementOptions): readonly PlannedContainer[] =>
  placeContainers(project, options).map((one) => ({ ...one, dataFolders: [] }));

/** A folder for data is usually missing, or has only a file such as `.gitkeep`. */
function isEmpty(path: string): boolean {
  try {
    return statSync(path).isDirectory() && readdirSync(path).every((name) => name.startsWith('.'));
  } catch {
    return true;
  }
}
