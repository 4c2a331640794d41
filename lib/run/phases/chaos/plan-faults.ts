import { type Random, seededRandom } from '../../../core/async/random.ts';
import type { Scenario } from '../../../model/scenario/scenario.ts';
import type { Injection } from '../../../model/scenario/schedule.ts';
import type { Observation } from '../../../model/scenario/system.ts';
import {
  machinesFor,
  type Observations,
  resolveTarget,
  type Target,
} from '../../../model/scenario/target.ts';
import type { Topology } from '../../../model/scenario/topology.ts';

/** The machines that a fault will target, as far as that is known before the run. */
export type PlannedTargets =
  /** These machines, in any case. */
  | { readonly by: 'name'; readonly machines: readonly string[] }
  /** These machines. They depend only on the seed, not on events before the fault. */
  | { readonly by: 'seed'; readonly machines: readonly string[] }
  /** The machine that reports the role at the injection. */
  | { readonly by: 'role'; readonly among: readonly string[] }
  /** The machine on which its event happens. */
  | { readonly by: 'event'; readonly among: readonly string[] }
  /** It depends on the machines that have joined or were retired by then. */
  | { readonly by: 'members'; readonly among: readonly string[] }
  /** It depends on the seed and on the order of the injections, which is not known. */
  | { readonly by: 'seed-and-order'; readonly among: readonly string[] };

/** A scheduled fault, and what is known about it before a run. */
export interface PlannedFault {
  readonly injection: Injection;
  /** Determined by the seed. */
  readonly jitterMs: number;
  readonly whom: PlannedTargets;
}

/** What a run with this seed would do. */
export function planFaults(
  { setup = [], schedule, topology }: Pick<Scenario, 'setup' | 'schedule' | 'topology'>,
  seed: number,
): readonly PlannedFault[] {
  const random = seededRandom(seed, 'schedule');
  const jitters = jittersOf(schedule, random);
  const isOrdered = hasKnownOrder(schedule, jitters);
  const chosen = new Map<Injection, readonly string[]>();
  for (const injection of inOrder(schedule, jitters)) {
    chosen.set(injection, choose(injection.target, topology, random));
  }
  const changesMembers = [
    ...setup.map(({ step }) => step),
    ...schedule.map(({ fault }) => fault),
  ].some(({ kind }) => ['join', 'retire', 'apply'].includes(kind));
  return schedule.map((injection, index) => {
    const { target } = injection;
    const whom = planTargets(injection, topology, chosen.get(injection) ?? [], isOrdered);
    const isFixed =
      whom.by === 'role' || ['named', 'machine', 'event'].includes(target.selection.select);
    return {
      injection,
      jitterMs: jitters[index] ?? 0,
      whom:
        isFixed || !changesMembers
          ? whom
          : { by: 'members', among: possibleTargets(target, topology) },
    };
  });
}

/** Faults that are due closer together than this may be injected in either order. */
const APART_MS = 50;

/**
 * Whether targets are chosen in a known order: first for the faults at fixed times, then for the
 * others.
 */
function hasKnownOrder(schedule: readonly Injection[], jitters: readonly number[]): boolean {
  const first = schedule.findIndex(({ when }) => !('atMs' in when));
  const isMixed = first >= 0 && schedule.slice(first).some(({ when }) => 'atMs' in when);
  const times = schedule
    .flatMap(({ when }, index) => ('atMs' in when ? [when.atMs + (jitters[index] ?? 0)] : []))
    .toSorted((one, other) => one - other);
  const isTight = times.some((time, index) => time - (times[index - 1] ?? -APART_MS) < APART_MS);
  // It may begin before an earlier entry that has a later fixed time.
  const isChained = schedule.some(({ when }) => 'afterPreviousMs' in when) && times.length > 1;
  const hasEvent = schedule.length > 1 && schedule.some(({ event }) => event !== undefined);
  return !isMixed && !isTight && !isChained && !hasEvent;
}

const inOrder = (
  schedule: readonly Injection[],
  jitters: readonly number[],
): readonly Injection[] =>
  schedule
    .map((injection, index) => {
      const { when } = injection;
      const due = 'atMs' in when ? when.atMs + (jitters[index] ?? 0) : Number.POSITIVE_INFINITY;
      return { injection, due, index };
    })
    .toSorted((one, other) =>
      one.due === other.due ? one.index - other.index : one.due - other.due,
    )
    .map(({ injection }) => injection);

/**
 * Chooses as the run will, assuming that some machine has the wanted role. Which one has it does
 * not affect later choices.
 */
function choose(target: Target, topology: Topology, random: Random): readonly string[] {
  const { selection } = target;
  const wanted =
    selection.select === 'role' && (selection.role === 'primary' || selection.role === 'replica')
      ? selection.role
      : 'none';
  const observations = new Map(
    topology.systems.map(({ name }) => [name, observed(machinesOf(topology, name), wanted)]),
  );
  const machines = machinesFor(target, topology.machines);
  return resolveTarget(target, { machines, observations, random }).flat();
}

const observed = (machines: readonly string[], role: Observation['role']): Observations =>
  new Map(machines.map((name) => [name, { reachable: true, role, members: [name], state: {} }]));

/** The names of the machines that run a system. */
export const machinesOf = ({ machines }: Topology, system: string): readonly string[] =>
  machines
    .filter(({ services }) => services.some((service) => service.system === system))
    .map(({ name }) => name);

/** The machines that a target may affect, whatever the seed and the roles. */
export function possibleTargets(target: Target, topology: Topology): readonly string[] {
  const { selection, system, service } = target;
  const all = topology.machines.map((one) => ({ ...one, isAbsent: false }));
  const among = system === undefined ? machinesFor(target, all) : machinesOf(topology, system);
  const byName = new Map(topology.machines.map(({ name, services }) => [name, services]));
  return among.filter((name, index) => {
    if (service !== undefined && !byName.get(name)?.some((one) => one.name === service))
      return false;
    if (selection.select === 'machine') return index + 1 === selection.number;
    // A reference such as `rpc-1.broker` may mean any machine.
    return (
      selection.select !== 'named' ||
      selection.names.some((one) => one === name || !byName.has(one))
    );
  });
}

function planTargets(
  { target, event }: Injection,
  topology: Topology,
  chosen: readonly string[],
  isOrdered: boolean,
): PlannedTargets {
  const { selection } = target;
  const candidates = machinesFor(target, topology.machines);
  const among = possibleTargets(target, topology);
  switch (selection.select) {
    case 'named':
      if (selection.names.some((name) => !candidates.includes(name))) return { by: 'role', among };
      return { by: 'name', machines: chosen };
    case 'event': {
      const on = event?.on && possibleTargets(event.on, topology);
      return { by: 'event', among: among.filter((name) => on?.includes(name) ?? true) };
    }
    case 'machine':
    case 'all':
      return { by: 'name', machines: chosen };
    case 'primaries':
    case 'replicas':
      return { by: 'role', among };
    case 'role':
      if (selection.role !== 'any') return { by: 'role', among };
  }
  return isOrdered ? { by: 'seed', machines: chosen } : { by: 'seed-and-order', among };
}

/**
 * The delay that is added to each fault. These are the first values that are drawn from the seed.
 */
export const jittersOf = (schedule: readonly Injection[], random: Random): readonly number[] =>
  schedule.map(({ jitterMs }) => jitterMs * random.next());
