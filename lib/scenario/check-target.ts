import { UsageError } from '../core/errors/errors.ts';
import { nodeEventSchema } from '../model/scenario/node-event.ts';
import type { Injection } from '../model/scenario/schedule.ts';
import type { Target } from '../model/scenario/target.ts';
import { describeTarget, parseReference } from '../model/scenario/target.ts';
import type { Topology } from '../model/scenario/topology.ts';

/**
 * Rejects a target that names something that does not exist, or a role without saying of which
 * system. A guess would select another machine as soon as a system is added.
 */
export function checkTarget(target: Target, topology: Topology, entry: string): void {
  assertExists(target, topology, entry);
  assertUnambiguous(target, topology, entry);
}

/** Rejects an invalid event, and the target `event` without one. */
export function checkEvent(
  { event, target }: Pick<Injection, 'event' | 'target'>,
  topology: Topology,
  entry: string,
): void {
  const refuse = (message: string): never => {
    throw new UsageError(`${entry}: ${message}`, {
      hint: 'docs/reference/scenario-files.md describes events.',
    });
  };
  if (event === undefined) {
    if (target.selection.select === 'event')
      refuse('expected an `event` to wait for, because the target is the node of the event');
    return;
  }
  const { on, withinMs: _, afterMs: __, ...kind } = event;
  const [issue] = nodeEventSchema.safeParse(kind).error?.issues ?? [];
  if (issue !== undefined) refuse(`${['event', ...issue.path].join('.')}: ${issue.message}`);
  if (on === undefined) return;
  if (on.selection.select === 'event' || on.order.order !== 'together')
    refuse(`expected machines without an order in \`on\`, found ${describeTarget(on)}`);
  checkTarget(on, topology, entry);
}

/** Rejects a command without one service to run in, and settings that name the wrong machines. */
export function checkAgainstTopology(
  { fault: { kind, settings }, target }: Pick<Injection, 'fault' | 'target'>,
  { machines }: Topology,
  entry: string,
): void {
  const names = machines.map(({ name }) => name);
  const { selection, system, service } = target;
  const refuse = (message: string, hint: string): never => {
    throw new UsageError(`${entry}: ${message}`, { hint });
  };
  if (kind === 'move-disk' && !names.includes(String(settings['from']))) {
    refuse(
      `expected a machine of the topology (${names.join(', ')}), found '${settings['from']}'`,
      '`from` is the machine that has the disk, and the target is the machine that gets it.',
    );
  }
  if (kind === 'replace' && names.includes(String(settings['hostname']))) {
    refuse(
      `expected a new host name, found '${settings['hostname']}'`,
      'Without `hostname`, the new machine has the name of the old one.',
    );
  }
  const isSingle = ['role', 'machine', 'event'].includes(selection.select);
  const isOneName = selection.select === 'named' && selection.names.length === 1;
  if ((kind === 'move-disk' || 'hostname' in settings) && !isSingle && !isOneName)
    refuse('expected one machine as the target', 'Write one entry for each machine.');
  const isForOne = ['command', 'argv', 'arguments', 'environment'].some((key) => key in settings);
  if (!isForOne || kind === 'playbook' || kind === 'join' || service !== undefined) return;
  const crowded = machines
    .filter(({ name }) => selection.select !== 'named' || selection.names.includes(name))
    .filter((_, index) => selection.select !== 'machine' || index + 1 === selection.number)
    .filter((machine) => system === undefined || systemsOn(machine).has(system))
    .find(({ services }) => services.length > 1);
  if (crowded === undefined) return;
  const services = crowded.services.map(({ name }) => name);
  refuse(
    `expected a target with a service, because ${crowded.name} runs ${services.join(', ')}`,
    `For example { named: [${crowded.name}], service: ${services[0]} }, or ${crowded.name}/${services[0]} on the command line.`,
  );
}

/** Everything that a target names must exist, or the fault would affect nothing. */
function assertExists({ selection, service }: Target, { machines }: Topology, entry: string): void {
  const names = machines.map(({ name }) => name);
  const services = new Set(machines.flatMap((machine) => machine.services.map(({ name }) => name)));
  const refuse = (what: string, known: Iterable<string>, found: string | number) => {
    throw new UsageError(
      `${entry}: expected ${what} of the topology (${[...known].join(', ')}), found '${found}'`,
      { hint: 'Use one of the names in parentheses. Machines are numbered from 1.' },
    );
  };
  const unknownName =
    selection.select === 'named'
      ? selection.names.find(
          (name) => !names.includes(name) && !names.includes(parseReference(name)?.machine ?? name),
        )
      : undefined;
  if (unknownName !== undefined) refuse('a machine', names, unknownName);
  if (selection.select === 'machine' && names[selection.number - 1] === undefined) {
    refuse('the number of a machine', names, selection.number);
  }
  if (selection.select === 'some' && selection.count > names.length) {
    refuse('at most all machines', names, selection.count);
  }
  if (service !== undefined && !services.has(service)) refuse('a service', services, service);
}

/** Each system reports its own roles. */
function assertUnambiguous(
  { selection, system }: Target,
  { systems, machines }: Topology,
  entry: string,
): void {
  const known = systems.map(({ name }) => name);
  if (system !== undefined && !known.includes(system)) {
    throw new UsageError(
      `${entry}: expected a system of the topology (${known.join(', ')}), found '${system}'`,
      { hint: exampleOf(known) },
    );
  }
  const shared = machines.find((machine) => systemsOn(machine).size > 1);
  if (system !== undefined || shared === undefined || !asksForRole(selection)) return;
  throw new UsageError(
    `${entry}: expected a target that names the system of its role, because ${shared.name} has a role in each of ${[...systemsOn(shared)].join(', ')}`,
    { hint: exampleOf([...systemsOn(shared)]) },
  );
}

const exampleOf = ([first = '']: readonly string[]): string =>
  `For example role('primary', { of: '${first}' }).`;

const systemsOn = ({ services }: Topology['machines'][number]): ReadonlySet<string> =>
  new Set(services.map(({ system }) => system));

function asksForRole(selection: Target['selection']): boolean {
  if (selection.select === 'role') return selection.role !== 'any';
  return selection.select === 'primaries' || selection.select === 'replicas';
}
