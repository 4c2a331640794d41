import { readdirSync, statSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import { ZodError } from 'zod';
import { UsageError } from '../../../core/errors/errors.ts';
import { shortList } from '../../../core/text/wording.ts';
import type { Difference } from '../../../core/user-files/difference.ts';
import { CLIENTS } from '../../../model/cluster/network.ts';
import {
  type ChangedKey,
  changedKeys,
  describeKey,
  partsOf,
  valueAt,
  withValueAt,
} from '../../../model/deployment/changed-keys.ts';
import type { PlannedContainer } from '../../../model/deployment/plan.ts';
import type { Fingerprint } from '../../../model/deployment/versions.ts';
import { forRun } from '../project/builds.ts';
import { definitionsOf, type Naming } from '../project/fingerprint.ts';
import { planNamespaces } from '../project/namespaces.ts';
import { type PlacementOptions, placeContainers } from '../project/placement.ts';
import type { ComposePlan, Definition } from '../project/plan.ts';
import { type Project, projectSchema, serviceIn } from '../project/project.ts';
import { mountForRun, projectForRun } from '../project/rewrite.ts';
import { planStorage } from '../project/storage.ts';

/** The `file` of a difference between two resolved projects. */
export const RESOLVED = 'the resolved project';

/** The depth of a setting, such as `services.db.ports`. */
export const SETTING_DEPTH = 3;

export interface ResolvedArm extends Pick<ComposePlan, 'source' | 'project' | 'placement'> {
  readonly naming: Naming;
}

/** An arm as it is resolved, and as a run gets it. */
interface View {
  readonly resolved: Fingerprint['project'];
  readonly started: Fingerprint['project'];
  readonly provided: unknown;
  readonly placement: PlacementOptions;
}

type Views = readonly [baseline: View, candidate: View];

/**
 * The settings that differ between two resolved projects. A setting is exercised only if every part of its change
 * reaches a run: Compose starts it unchanged, or Blackstart's machines implement it. There is no list of such settings.
 * Instead, both versions go through the code that prepares a run, and the results are compared.
 */
export function resolvedDifferences(
  baseline: ResolvedArm,
  candidate: ResolvedArm,
): { readonly differences: readonly Difference[]; readonly changesRuns: boolean } {
  const views: Views = [viewOf(baseline), viewOf(candidate)];
  const [old, now] = views;
  const keys = changedKeys(old.resolved, now.resolved, SETTING_DEPTH);
  const labelled = keys.flatMap((key) => labelledBy(key) ?? []);
  // `up` stops all these containers at once, which a cluster may not survive.
  const recreatesSeveral =
    containersOf(candidate.project, candidate.placement).filter(({ service }) =>
      labelled.includes(service),
    ).length > 1;
  const differences = keys.map((key): Difference => {
    const about = { file: RESOLVED, ...describeKey(key) };
    const service = labelledBy(key);
    if (service !== undefined && isOnExternalNetwork(candidate.project, service))
      return { ...about, status: 'not judged', reason: READ_OUTSIDE };
    if (service !== undefined && !recreatesSeveral)
      return { ...about, status: 'harmless', reason: ONLY_LABELS };
    const dropped = droppedParts(key, views).filter((path) => !isOfNewcomer(path, views));
    if (dropped.length === 0)
      return { ...about, status: 'exercised', reason: 'the runs have this change' };
    const parts = key.path.length < SETTING_DEPTH ? dropped.flatMap((path) => path[2] ?? []) : [];
    const what = parts.length === 0 ? 'what changed' : `its ${shortList([...new Set(parts)])}`;
    return { ...about, status: 'not judged', reason: `a run drops or replaces ${what}` };
  });
  const [before, after] = views.map(({ started, provided }) => [
    recreatesSeveral ? started : withoutLabels(started),
    provided,
  ]);
  return { differences, changesRuns: !isDeepStrictEqual(before, after) };
}

const ONLY_LABELS = 'no service can read a label, but `up` creates the container again';
const READ_OUTSIDE =
  'the service is in an external network, where a proxy such as Traefik may route by its labels';

/** The service, if this is a change of its labels. */
const labelledBy = ({ path: [section, name, key] }: ChangedKey): string | undefined =>
  section === 'services' && key === 'labels' ? name : undefined;

const isOnExternalNetwork = (project: Project, service: string): boolean =>
  Object.keys(serviceIn(project, service).networks ?? {}).some(
    (name) => project.networks[name]?.['external'],
  );

/** Removes the labels. No container can read them, because a run refuses a project that mounts the Docker socket. */
const withoutLabels = (project: View['started']): unknown =>
  Object.keys(project['services'] ?? {}).reduce<unknown>(
    (rest, name) => withValueAt(rest, ['services', name, 'labels'], undefined),
    project,
  );

/**
 * Whether a setting belongs to a new service, and cannot affect the others. Nothing depends on its container name, its
 * logging or its ports yet, but a port may already be in use. Compose itself refuses a duplicate name.
 */
function isOfNewcomer(
  [section = '', name = '', key]: readonly string[],
  [old, now]: Views,
): boolean {
  if (section !== 'services' || valueAt(old.resolved, [section, name]) !== undefined) return false;
  if (key !== 'ports') return key === 'container_name' || key === 'logging';
  const { services = {} } = now.resolved;
  const { [name]: own, ...others } = services;
  // A service in the host's network may listen at any port.
  if (Object.values(others).some((one) => valueAt(one, ['network_mode']) === 'host')) return false;
  const taken = Object.values(others).flatMap(publishedBy);
  return publishedBy(own).every(([from, to]) =>
    taken.every(([low, high]) => to < low || from > high),
  );
}

/** The ranges of the host's ports. Docker chooses a free one if a service names none. */
const publishedBy = (service: unknown): readonly (readonly [from: number, to: number])[] =>
  [...partsOf(valueAt(service, ['ports'])).values()].flatMap((port) => {
    const [from = 0, to = from] = String(valueAt(port, ['published']) ?? 0)
      .split('-')
      .map(Number);
    return from === 0 ? [] : [[from, to] as const];
  });

function viewOf({ source, project, placement, naming }: ResolvedArm): View {
  const resolved = definitionsOf({ source, project }, naming);
  return {
    resolved,
    placement,
    provided: providedFor(resolved, placement),
    started: definitionsOf({ source, project: startedProject(project, placement) }, naming),
  };
}

/** Undefined if no run could start such a project. */
function providedFor(resolved: unknown, placement: PlacementOptions): unknown {
  try {
    return takenOver(projectSchema.parse(withValueAt(resolved, ['name'], 'project')), placement);
  } catch (error) {
    if ([UsageError, RangeError, ZodError].some((kind) => error instanceof kind)) return undefined;
    throw error;
  }
}

/** The paths of the smallest parts of a change that do not reach a run. */
function droppedParts(key: ChangedKey, views: Views): readonly (readonly string[])[] {
  const { path, before, after } = key;
  if (path[0] === 'volumes' && path[2] === 'name') return [];
  const started = views.map((view) => valueAt(view.started, path));
  if (isDeepStrictEqual(started, [before, after])) return [];
  const [old, now] = [partsOf(before), partsOf(after)];
  const parts = [...new Set([...old.keys(), ...now.keys()])]
    .map((name) => ({ path: [...path, name], before: old.get(name), after: now.get(name) }))
    .filter((part) => !isDeepStrictEqual(part.before, part.after))
    .filter((part) => !(followsStorage(key) && namesStorage(part)));
  if (parts.length > 0) return parts.flatMap((part) => droppedParts(part, views));
  // No entry differs. So a map or a list has changed only its order, or has been added or removed.
  const isStructure = [before, after].every((one) => typeof (one ?? null) === 'object');
  const isInStarted = started.some((one) => one !== undefined);
  if (isStructure && (isInStarted || old.size === 0)) return [];
  return !isInStarted && isTakenOver(key, views) ? [] : [path];
}

/**
 * Whether a change concerns a writable mount. A run shows whether a mount exists, and the rehearsal also shows whether
 * it keeps its data.
 */
const followsStorage = ({ path, before, after }: ChangedKey): boolean =>
  path.length === 4 &&
  path[2] === 'volumes' &&
  [before, after].some((mount) => valueAt(mount, ['read_only']) !== true);

const USUAL_BIND = { create_host_path: true };

const namesStorage = ({ path, before, after }: ChangedKey): boolean =>
  ['source', 'type'].includes(path.at(-1) ?? '') ||
  [before, after].every((one) => isDeepStrictEqual(one ?? USUAL_BIND, USUAL_BIND));

/**
 * Whether Blackstart implements this setting itself: its machines would differ if one arm had the other arm's value.
 */
function isTakenOver({ path, before, after }: ChangedKey, [old, now]: Views): boolean {
  const [view, other] = after === undefined ? [old, after] : [now, before];
  // If the other arm lacks the value, also try a different one. Compose fills in defaults, so leaving one out has no
  // effect.
  const tried = other === undefined ? [undefined, 'another'] : [other];
  const isText = typeof (after ?? before) === 'string';
  return tried
    .slice(0, isText ? undefined : 1)
    .map((value) => providedFor(withValueAt(view.resolved, path, value), view.placement))
    .some((provided) => !isDeepStrictEqual(provided, view.provided));
}

// The functions below compute, without Docker, what a run would start. The gate uses them to find the changes that its
// runs exercise.

/** A placeholder for names that differ in each run. */
const OF_THE_RUN = '(chosen by the run)';

/**
 * The project that Compose would start, with the user's service names. A copied bind mount has the path of its
 * original, unless that folder is empty. Images are left to `takenOver`.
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
function takenOver(project: Project, options: PlacementOptions): Definition {
  const containers = containersOf(project, options);
  // Drop the networks' names. A run has its own networks, and uses those names only as DNS suffixes.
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
    // Drop the lookup order. It is only a side effect of settings such as `internal`, which a run does not apply.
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
