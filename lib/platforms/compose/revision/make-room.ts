import { CLIENTS } from '../../../core/cluster/network.ts';
import { isHeldBack, type PlannedContainer, pathOf } from '../../../core/deployment/plan.ts';
import type { Arriving, Room } from '../../../core/deployment/platform.ts';
import { userProject } from '../deployment/read.ts';
import { mountedFiles } from '../project/host-access.ts';
import { type ComposePlan, revisionsOf } from '../project/plan.ts';
import { type Project, serviceIn } from '../project/project.ts';
import { inPlaceOf } from './in-place.ts';
import { placeNamespaces } from './network.ts';
import { NotApplicable } from './refusal.ts';

/**
 * Gives each container of a revision its place in a run. Machines and cables exist from the start, so an added
 * service gets an empty definition, whose container is never started.
 */
export function makeRoom(run: ComposePlan, arriving: Arriving<ComposePlan>): Room {
  const { key, plan } = arriving;
  const { inPlace, moved } = inPlaceOf(run, plan);
  assertClientsCanStay(run, plan);
  const places = placesOf(run, plan, predecessors(run, inPlace, arriving));
  const namespaces = placeNamespaces(run, { ...plan, project: inPlace }, places);
  const containers = [...places.values()];
  const heldBack = [...places].flatMap(([one, at]) => (isHeldBack(one, plan) ? pathOf(at) : []));
  const revisions = new Map(revisionsOf(run)).set(key, {
    inPlace,
    moved,
    plan: { ...plan, containers, namespaces, heldBack },
  });
  const added = newAmong(containers, run.containers).map((one) => ({ ...one, service: one.id }));
  const empty = Object.fromEntries(added.map(({ id }) => [id, {}]));
  const project = { ...run.project, services: { ...run.project.services, ...empty } };
  return {
    ids: new Map([...places].map(([one, at]) => [one.id, at.id])),
    project: {
      ...userProject({ source: run.source, project, files: mountedFiles(project) }),
      place: () => [...run.containers, ...added],
      connect: () => ({
        networks: run.networks,
        namespaces: [...run.namespaces, ...newAmong(namespaces, run.namespaces)],
      }),
      complete: (common): ComposePlan => ({ ...run, ...common, project, revisions }),
    },
  };
}

const newAmong = <One extends { readonly id: string }>(
  all: readonly One[],
  known: readonly One[],
): readonly One[] => all.filter(({ id }) => !known.some((one) => one.id === id));

const serversIn = ({ containers }: ComposePlan): readonly PlannedContainer[] =>
  containers.filter(({ machine }) => machine !== CLIENTS);

/** The user's own client is the load, so it keeps running with the variables that it has. */
function assertClientsCanStay(run: ComposePlan, { project }: ComposePlan): void {
  for (const client of run.placement.clients) {
    const next = project.services[client]?.environment ?? {};
    const { environment: own = {} } = serviceIn(run.project, client);
    const name = Object.keys(next).find((one) => next[one] !== own[one]);
    if (name !== undefined)
      throw new NotApplicable(`it changes ${name} of the client ${client}, which keeps running`);
  }
}

/** By the containers of a revision. */
type Places = ReadonlyMap<PlannedContainer, PlannedContainer>;

/** A renamed service takes the place of the removed one whose volume, address or role it has. */
function predecessors(
  run: ComposePlan,
  inPlace: Project,
  { plan, haveSameRole }: Arriving<ComposePlan>,
): Places {
  const rules: readonly ((old: PlannedContainer, next: PlannedContainer) => boolean)[] = [
    (old, next) => old.service === next.service,
    (old, next) => old.id === next.id,
    (old, next) => !belongingsOf(old, run.project).isDisjointFrom(belongingsOf(next, inPlace)),
    (old, next) => haveSameRole(old.id, next.id),
  ];
  const free = new Set(serversIn(run));
  const found = new Map<PlannedContainer, PlannedContainer>();
  for (const matches of rules) {
    for (const next of serversIn(plan).filter((one) => !found.has(one))) {
      const old = free.values().find((one) => matches(one, next));
      if (old !== undefined && free.delete(old)) found.set(next, old);
    }
  }
  return found;
}

/** The volumes, folders and addresses that only this service has. */
function belongingsOf({ service }: PlannedContainer, project: Project): ReadonlySet<string> {
  const of = (name: string): readonly string[] => {
    const { volumes = [], networks = {} } = serviceIn(project, name);
    return [
      ...volumes.flatMap(({ source, read_only: readOnly }) =>
        source === undefined || readOnly ? [] : (project.volumes[source]?.name ?? source),
      ),
      ...Object.values(networks).flatMap((one) => one?.ipv4_address ?? []),
    ];
  };
  const others = Object.keys(project.services).filter((name) => name !== service);
  return new Set(of(service)).difference(new Set(others.flatMap(of)));
}

function placesOf(run: ComposePlan, plan: ComposePlan, before: Places): Places {
  const placeOf = (one: PlannedContainer): PlannedContainer => {
    const beside = (part: 'machine' | 'namespace'): PlannedContainer | undefined =>
      before.get(one) ?? [...before].find(([other]) => other[part] === one[part])?.[1];
    return {
      ...one,
      id: (before.get(one) ?? one).id,
      machine: (beside('namespace') ?? beside('machine') ?? one).machine,
      namespace: (beside('namespace') ?? one).namespace,
    };
  };
  const all = serversIn(plan).map((one) => [one, placeOf(one)] as const);
  for (const [one, at] of all) {
    if (!before.has(one) && run.containers.some((old) => [old.id, old.service].includes(at.id)))
      throw new NotApplicable(`it adds ${at.id}, which is already the name of another container`);
    const isRegrouped = all.some(
      ([other, there]) =>
        (one.namespace === other.namespace) !== (at.namespace === there.namespace),
    );
    if (isRegrouped)
      throw new NotApplicable(`it changes which services share the network of ${one.id}`);
  }
  return new Map(all);
}
