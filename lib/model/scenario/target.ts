import type { Random } from '../../core/async/random.ts';
import type { Fact } from '../../history/format/values.ts';
import type { Observation } from './system.ts';

/** `serving` is the node that carries most of the load, whatever role it reports. */
export type Role = 'primary' | 'replica' | 'serving' | 'any';

/**
 * Which machines a fault targets. It is resolved at the injection, from the latest observations.
 */
export type Selection =
  | { readonly select: 'role'; readonly role: Role }
  | { readonly select: 'machine'; readonly number: number }
  | { readonly select: 'named'; readonly names: readonly string[] }
  | { readonly select: 'all' | 'minority' | 'majority' | 'primaries' | 'replicas' }
  | { readonly select: 'event' }
  | { readonly select: 'some'; readonly count: number };

/** The order in which a fault is injected into several machines. */
export type Order =
  | { readonly order: 'together' }
  /** The next one after the one before has been healed. */
  | { readonly order: 'rolling' }
  /** The next one after a pause, whether or not the one before has been healed. */
  | { readonly order: 'staggered'; readonly everyMs: number };

/** The target of a fault, as plain data. */
export interface Target {
  readonly selection: Selection;
  readonly order: Order;
  /** Only this service on the machines. By default, all services. */
  readonly service?: string;
  /** The system whose machines and roles are used. Needed if several systems report roles. */
  readonly system?: string;
}

/** Restricts a target to the machines of one system. */
export interface Among {
  /** The system whose machines and reported roles are used. */
  readonly of?: string;
}

const target = (selection: Selection, { of }: Among = {}): Target => ({
  selection,
  order: { order: 'together' },
  ...(of === undefined ? {} : { system: of }),
});

/** One machine that has this role at the injection. The seed decides which one. */
export const role = (name: Role, among?: Among): Target =>
  target({ select: 'role', role: name }, among);

/** One machine, chosen by the seed. */
export const one = (among?: Among): Target => role('any', among);

/** This many machines, chosen by the seed. */
export const some = (count: number, among?: Among): Target =>
  target({ select: 'some', count }, among);

/** The machine with this number, counted from 1. */
export const machine = (number: number): Target => target({ select: 'machine', number });

/**
 * The machines with these names. `rpc-1.broker` is the machine that rpc-1 reports as its broker at
 * the injection.
 */
export const named = (...names: readonly string[]): Target => target({ select: 'named', names });

/** Every machine. */
export const all = (among?: Among): Target => target({ select: 'all' }, among);

/** The largest group of fewer than half of the machines, chosen by the seed. */
export const minority = (among?: Among): Target => target({ select: 'minority' }, among);

/** The smallest group of more than half of the machines, chosen by the seed. */
export const majority = (among?: Among): Target => target({ select: 'majority' }, among);

/** Every machine that reports the primary role. */
export const primaries = (among?: Among): Target => target({ select: 'primaries' }, among);

/** Every machine that reports the replica role. */
export const replicas = (among?: Among): Target => target({ select: 'replicas' }, among);

/** The machine of the event for which the fault has waited. */
export const eventNode = (among?: Among): Target => target({ select: 'event' }, among);

/** Only this service of the selected machines. `unplug` and other faults of machines still affect the whole machine. */
export const service = (name: string, of: Target): Target => ({ ...of, service: name });

/** One after another, each when the one before has been healed. */
export const rolling = (of: Target): Target => ({ ...of, order: { order: 'rolling' } });

/** One after another, with this interval between the injections. */
export const staggered = (of: Target, everyMs: number): Target => ({
  ...of,
  order: { order: 'staggered', everyMs },
});

/** Describes a target in words. */
export function describeTarget({ selection, order, service: only, system }: Target): string {
  const parts = [
    ...(only === undefined ? [] : [`${only} of`]),
    describeSelection(selection),
    ...(system === undefined ? [] : [`of ${system}`]),
    ...(order.order === 'rolling' ? ['one after another'] : []),
    ...(order.order === 'staggered' ? [`every ${order.everyMs} ms`] : []),
  ];
  return parts.join(' ');
}

function describeSelection(selection: Selection): string {
  switch (selection.select) {
    case 'role':
      return `role ${selection.role}`;
    case 'machine':
      return `machine ${selection.number}`;
    case 'named':
      return selection.names.join(', ');
    case 'some':
      return `${selection.count} machines`;
    case 'event':
      return 'the node of the event';
    case 'all':
      return 'all machines';
    case 'minority':
    case 'majority':
      return `a ${selection.select}`;
    case 'primaries':
    case 'replicas':
      return `all ${selection.select}`;
  }
}

/** The latest observation of each machine of one system, by machine name. */
export type Observations = ReadonlyMap<string, Observation>;

/** By system: the machines that carry its load, the busiest first. */
export type Serving = ReadonlyMap<string, readonly string[]>;

export interface Candidates {
  /** Names of the machines, in the order of the topology. */
  readonly machines: readonly string[];
  /** By system, because each system reports its own state for the machines that it runs on. */
  readonly observations: ReadonlyMap<string, Observations>;
  readonly serving?: Serving | undefined;
  /** The machine of the event for which the fault has waited. */
  readonly eventOn?: string | undefined;
  readonly random: Random;
}

/**
 * The names of the machines that a target chooses from. An out-of-band machine is included only if
 * the target names it, its system or its service. A random choice is among the machines with its service.
 */
export function machinesFor(
  { selection, system, service: only }: Target,
  machines: readonly {
    readonly name: string;
    readonly outOfBand?: true;
    readonly isAbsent?: boolean;
    readonly services: readonly { readonly name: string }[];
  }[],
): readonly string[] {
  const isByName = ['named', 'machine', 'event'].includes(selection.select);
  const isNamed = system !== undefined || isByName;
  const isAnyOne =
    selection.select === 'some' || (selection.select === 'role' && selection.role === 'any');
  return machines
    .filter(({ isAbsent }) => isByName || !isAbsent)
    .filter(({ outOfBand, services }) => {
      const hasService = services.some(({ name }) => name === only);
      if (isAnyOne && only !== undefined) return hasService;
      return isNamed || !outOfBand || hasService;
    })
    .map(({ name }) => name);
}

/**
 * The names of the machines that a target selects now, grouped by step. Empty if no machine
 * matches.
 */
export function resolveTarget(
  { selection, order, system }: Target,
  { machines, observations, serving = new Map(), eventOn, random }: Candidates,
): readonly (readonly string[])[] {
  const seen = seenBy(system, observations);
  const chosen = choose(selection, {
    machines: system === undefined ? machines : machines.filter((name) => seen.has(name)),
    reportedState: reportedStateIn(observations),
    observations: seen,
    serving: [...serving].flatMap(([name, busy]) => (name === (system ?? name) ? busy : [])),
    eventOn,
    random,
  });
  if (chosen.length === 0) return [];
  return order.order === 'together' ? [chosen] : chosen.map((name) => [name]);
}

/**
 * The observations of one system, or of all systems merged. The latter assumes that no two systems
 * report on the same machine.
 */
function seenBy(
  system: string | undefined,
  observations: Candidates['observations'],
): Observations {
  if (system !== undefined) return observations.get(system) ?? new Map();
  return new Map([...observations.values()].flatMap((seen) => [...seen]));
}

interface Seen extends Pick<Candidates, 'eventOn'> {
  readonly machines: readonly string[];
  readonly observations: Observations;
  readonly serving: readonly string[];
  readonly reportedState: ReportedState;
  readonly random: Random;
}

function choose(
  selection: Selection,
  { machines, observations, serving, reportedState, eventOn, random }: Seen,
): readonly string[] {
  const withRole = (reported: string) =>
    machines.filter(
      (name) => observations.get(name)?.role === reported && !observations.get(name)?.isJoining,
    );
  switch (selection.select) {
    case 'role':
      if (selection.role === 'serving') return serving.slice(0, 1);
      return pick(selection.role === 'any' ? machines : withRole(selection.role), 1, random);
    case 'machine':
      return machines.slice(selection.number - 1, selection.number);
    case 'named': {
      const names = selection.names.map((name) => resolveReference(name, reportedState) ?? name);
      return machines.filter((name) => names.includes(name));
    }
    case 'some':
      return pick(machines, selection.count, random);
    case 'event':
      return machines.filter((name) => name === eventOn);
    case 'all':
      return machines;
    case 'minority':
      return pick(machines, Math.ceil(machines.length / 2) - 1, random);
    case 'majority':
      return pick(machines, Math.floor(machines.length / 2) + 1, random);
    case 'primaries':
      return withRole('primary');
    case 'replicas':
      return withRole('replica');
  }
}

/** Picks this many at random, or all if there are fewer, and keeps their order. */
function pick(from: readonly string[], count: number, random: Random): readonly string[] {
  const left = [...from];
  const picked = new Set<string>();
  while (picked.size < count && left.length > 0) {
    const next = random.pick(left);
    picked.add(next);
    left.splice(left.indexOf(next), 1);
  }
  return from.filter((name) => picked.has(name));
}

/**
 * Returns the state that a machine last reported, in its product's terms. Empty if the machine is
 * not polled.
 */
export type ReportedState = (machine: string) => Readonly<Record<string, Fact>>;

export const reportedStateIn =
  (observations: ReadonlyMap<string, ReadonlyMap<string, Observation>>): ReportedState =>
  (machine) =>
    Object.assign({}, ...[...observations.values()].map((seen) => seen.get(machine)?.state));

/**
 * Parses a reference: `rpc-1.broker` is the machine that rpc-1 reports as its `broker`. Undefined
 * for any other name.
 */
export function parseReference(
  name: string,
): { readonly machine: string; readonly word: string } | undefined {
  const [, machine, word] = name.match(/^(.+)\.(\w+)$/) ?? [];
  return machine === undefined || word === undefined ? undefined : { machine, word };
}

/** Resolves a reference to a machine name now. Undefined if the referring machine reports none. */
export function resolveReference(name: string, stateOf: ReportedState): string | undefined {
  const found = parseReference(name);
  if (found === undefined) return undefined;
  const reported = stateOf(found.machine)[found.word];
  return typeof reported === 'string' ? reported : undefined;
}
