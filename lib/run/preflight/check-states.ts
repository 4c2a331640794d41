import { UsageError } from '../../core/errors/errors.ts';
import type { Fact } from '../../history/format/values.ts';
import type { System } from '../../model/scenario/system.ts';

type State = Readonly<Record<string, Fact>>;

/** Rejects the state of an event that none of these systems can report. */
export function checkState(entry: string, state: State, systems: readonly System[]): void {
  if (systems.some(({ states }) => states === undefined)) return;
  const keys = Object.keys(state);
  const meant = systems.filter((system) => keys.every((key) => keysOf(system).includes(key)));
  const reasons = meant.map((system) => wrongValue(state, system));
  if (reasons.includes(undefined)) return;
  throw new UsageError(`${entry}: ${reasons.join('; ') || wrongKey(keys, systems)}`, {
    hint: 'The `observation` events of a history show the states of its nodes.',
  });
}

const keysOf = ({ states = {} }: System): readonly string[] => Object.keys(states);

function wrongValue(state: State, { name, states }: System): string | undefined {
  for (const [key, value] of Object.entries(state)) {
    const values = states?.[key] ?? 'any';
    const isIt = (one: string): boolean =>
      one.endsWith('*') ? String(value).startsWith(one.slice(0, -1)) : one === String(value);
    if (values !== 'any' && !values.some(isIt))
      return `expected a value of ${key} that ${name} reports (${values.join(', ')}), found '${value}'`;
  }
  return undefined;
}

function wrongKey(keys: readonly string[], systems: readonly System[]): string {
  const unknown = keys.find((key) => !systems.flatMap(keysOf).includes(key));
  if (unknown === undefined) return `expected keys of one system, found ${keys.join(' with ')}`;
  const known = [...Map.groupBy(systems, (system) => keysOf(system).join(', '))].map(
    ([own, alike]) => `${alike.map(({ name }) => name).join(', ')} (${own || 'no keys'})`,
  );
  return `expected a key of the state of ${known.join(' or ')}, found '${unknown}'`;
}
