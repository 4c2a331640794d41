import type { Sequence } from '../../../core/sequence.ts';
import type { History } from '../../../history/events.ts';
import type { Fact } from '../../../history/format/values.ts';
import type { EventOf } from '../../../history/history.ts';
import { pollsBySystem } from '../../../history/polls.ts';
import { type Span, spansOf } from './spans.ts';

/** The state that one system reported on one machine, over time. */
export interface MachineRow {
  readonly system: string;
  readonly machine: string;
  readonly spans: readonly Span[];
}

type Observation = EventOf<'observation'>;

/** A field with more values than this in a run is a counter, not a state. */
const STATE_WORDS = 12;

/** One row for each machine and system, in the order of the topology. */
export function machineRows({ header, events }: History, shortestMs: number): MachineRow[] {
  const placeOf = (machine: string): number => header.topology.machines.indexOf(machine);
  return [...pollsBySystem(events)].flatMap(([system, { all: own, byMachine }]) => {
    const words: Words = {
      states: stateWords(own, header.topology.machines),
      hasRoles: own.some(({ role }) => role === 'primary' || role === 'replica'),
    };
    const rows = [...byMachine].sort(([one], [other]) => placeOf(one) - placeOf(other));
    return rows.map(([machine, seen]) => ({
      system,
      machine,
      spans: spansOf(
        seen.map((one) => ({ t: one.t, look: look(one, words), label: label(one, words) })),
        { everyMs: header.observeEveryMs, shortestMs },
      ),
    }));
  });
}

interface Words {
  /** The fields that describe a machine's state, each with the text for each of its values. */
  readonly states: ReadonlyMap<string, ReadonlyMap<Fact, string>>;
  /** Whether there is any role in this system. */
  readonly hasRoles: boolean;
}

function look({ reachable, role }: Observation, { hasRoles }: Words): Span['look'] {
  if (!reachable) return 'unreachable';
  if (!hasRoles) return 'up';
  return role === 'primary' || role === 'replica' ? role : 'neither';
}

/** `primary, Synced`: the role, then the product's own state names, each once. */
function label({ reachable, role, state }: Observation, { states, hasRoles }: Words): string {
  if (!reachable) return 'unreachable';
  const shownRole = hasRoles ? (role === 'none' ? 'no role' : role) : 'reachable';
  const shown = [shownRole];
  for (const name of Object.keys(state)) {
    const text = states.get(name)?.get(state[name] ?? null);
    if (text && text.toLowerCase() !== shownRole.toLowerCase() && !shown.includes(text))
      shown.push(text);
  }
  return shown.join(', ');
}

function stateWords(
  observations: Sequence<Observation>,
  machines: readonly string[],
): Words['states'] {
  const values = new Map<string, Map<Fact, string>>();
  for (const { state } of observations)
    for (const name of Object.keys(state)) {
      const fact = state[name];
      if (typeof fact !== 'string' || name === 'version') continue;
      const seen = values.getOrInsertComputed(name, () => new Map());
      if (seen.size <= STATE_WORDS && !seen.has(fact))
        seen.set(fact, stateText(name, fact, machines));
    }
  return new Map([...values].filter(([, seen]) => seen.size <= STATE_WORDS));
}

/** A list of machines is prefixed with the name of its field, because it is unclear without one. */
function stateText(name: string, fact: string, machines: readonly string[]): string {
  const listed = new Set(fact.split(' '));
  if (![...listed].every((word) => machines.includes(word))) return fact;
  return `${name} ${listed.size === machines.length ? 'all' : [...listed].join(' ')}`;
}
