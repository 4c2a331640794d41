import { UsageError } from '../../core/errors/errors.ts';
import type { Target } from '../../core/model/target.ts';
import { parseReference } from '../../core/model/target-reference.ts';
import type { Topology } from '../../core/model/topology.ts';

/**
 * Rejects a target that names something that does not exist, or a role without saying of which
 * system. A guess would select another machine as soon as a system is added.
 */
export function checkTarget(target: Target, topology: Topology, index: number): void {
  assertExists(target, topology, index);
  assertUnambiguous(target, topology, index);
}

/** Everything that a target names must exist, or the fault would affect nothing. */
function assertExists({ selection, service }: Target, { machines }: Topology, index: number): void {
  const names = machines.map(({ name }) => name);
  const services = new Set(machines.flatMap((machine) => machine.services.map(({ name }) => name)));
  const refuse = (what: string, known: Iterable<string>, found: string | number) => {
    throw new UsageError(
      `fault ${index + 1}: expected ${what} of the topology (${[...known].join(', ')}), found '${found}'`,
      { hint: 'Use one of the names in parentheses. Machines are numbered from 1.' },
    );
  };
  const strange =
    selection.select === 'named'
      ? selection.names.find(
          (name) => !names.includes(name) && !names.includes(parseReference(name)?.machine ?? name),
        )
      : undefined;
  if (strange !== undefined) refuse('a machine', names, strange);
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
  index: number,
): void {
  const known = systems.map(({ name }) => name);
  if (system !== undefined && !known.includes(system)) {
    throw new UsageError(
      `fault ${index + 1}: expected a system of the topology (${known.join(', ')}), found '${system}'`,
      { hint: exampleOf(known) },
    );
  }
  const shared = machines.find((machine) => systemsOn(machine).size > 1);
  if (system !== undefined || shared === undefined || !asksForRole(selection)) return;
  throw new UsageError(
    `fault ${index + 1}: expected a target that names the system of its role, because ${shared.name} has a role in each of ${[...systemsOn(shared)].join(', ')}`,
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
