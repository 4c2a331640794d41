import { UsageError } from '../../core/errors/errors.ts';
import type { Fact } from '../../history/format/values.ts';
import type { States, System } from '../../model/scenario/system.ts';

/** Rejects the state of an event that none of these systems can report. */
export function checkState(
  entry: string,
  state: Readonly<Record<string, Fact>>,
  systems: readonly System[],
): void {
  const reasons = systems.map(({ name, states }) => states && whyNever(state, name, states));
  if (reasons.includes(undefined)) return;
  // A system that has the keys is the one that was meant.
  const meant = systems.findIndex(({ states = {} }) =>
    Object.keys(state).every((key) => Object.hasOwn(states, key)),
  );
  throw new UsageError(`${entry}: ${reasons[meant] ?? reasons.join('; ')}`, {
    hint: 'The `observation` events of a history show the states of its nodes.',
  });
}

function whyNever(
  state: Readonly<Record<string, Fact>>,
  system: string,
  states: States,
): string | undefined {
  for (const [key, value] of Object.entries(state)) {
    const values = Object.hasOwn(states, key) ? states[key] : undefined;
    if (values === undefined)
      return `expected a key of the state of ${system} (${Object.keys(states).join(', ')}), found '${key}'`;
    const isIt = (one: string): boolean =>
      one.endsWith('*') ? String(value).startsWith(one.slice(0, -1)) : one === String(value);
    if (values !== 'any' && !values.some(isIt))
      return `expected a value of ${key} that ${system} reports (${values.join(', ')}), found '${value}'`;
  }
  return undefined;
}
