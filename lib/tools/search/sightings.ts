// What the nodes showed during a run, in the form in which a later run can wait for it.

import type { History } from '../../history/events.ts';
import type { EventOf } from '../../history/history.ts';
import { pollsBySystem } from '../../history/polls.ts';
import type { NodeEvent } from '../../model/scenario/schedule.ts';
import { bare } from '../../report/logs/bare.ts';
import { entriesOf } from '../../report/logs/entries.ts';
import { templateOf } from '../../report/logs/template.ts';

/** One occurrence of an event. */
export interface Sighting {
  readonly t: number;
  readonly machine: string;
  readonly event: NodeEvent;
  /** Set for a rename, and for a new role or state of a node that did not just begin to answer. */
  readonly isChange?: boolean;
}

/** The log lines, the changes of roles and states, and the renames since a time, in the order of their times. */
export function sightingsIn(history: History, since: number): readonly Sighting[] {
  const renames = history.events.of('file').map(({ t, machine, path }) => ({
    t,
    machine,
    event: { renamed: path.replaceAll(VARYING_NAME, '*') },
    isChange: true,
  }));
  return [...linesIn(history, since), ...changesIn(history), ...renames]
    .filter(({ t }) => t >= since)
    .toSorted((one, other) => one.t - other.t);
}

/** A counter, a time or an id in the name of a file. */
const VARYING_NAME = /[\da-f-]*\d[\da-f-]*/gi;

function linesIn(history: History, since: number): readonly Sighting[] {
  const machines = new Set(history.header.topology.machines);
  const patterns = new Map<number, string | undefined>();
  return entriesOf(history).flatMap(({ t, machine, line, repair }) => {
    if (t < since || repair !== undefined) return [];
    const [first = ''] = line.split('\n', 1);
    const log = patterns.getOrInsertComputed(templateOf(first), () => patternOf(first, machines));
    return log === undefined ? [] : { t, machine, event: { log } };
  });
}

/** A pattern is short enough to read, and long enough to distinguish the messages of a product. */
const MOST_WORDS = 10;
const MOST_PARTS = 3;
/** In a structured record, the other fields are the same for all messages, or differ each time. */
const MESSAGE_FIELD = /\b(?:msg|message)(?:": ?|=)"((?:[^"\\]|\\.)+)/i;

/**
 * A regular expression for the lines of this kind: the first words of the message, without those that may differ the
 * next time. Undefined if no word is left.
 */
export function patternOf(line: string, machines: ReadonlySet<string>): string | undefined {
  const message = MESSAGE_FIELD.exec(line)?.[1] ?? bare(line);
  const parts: string[] = [];
  let from: number | undefined;
  let words = 0;
  for (const { 0: word, index } of message.matchAll(/[\p{L}\d_+*-]+/gu)) {
    if (words === MOST_WORDS) break;
    // A word with stars is a masked secret.
    if (/[\d*]/.test(word) || machines.has(word)) from = undefined;
    else if (/\p{L}/u.test(word)) {
      const end = index + word.length;
      // `bare` may have removed a field between two words.
      if (from !== undefined && line.includes(message.slice(from, end))) parts.pop();
      else from = index;
      if (parts.length === MOST_PARTS) break;
      parts.push(message.slice(from, end));
      words += 1;
    }
  }
  const pattern = parts.map((part) => part.replaceAll(/[\\^$.*+?()[\]{}|]/g, '\\$&')).join('.*');
  return parts.length > 0 && new RegExp(pattern).test(line) ? pattern : undefined;
}

function* changesIn({ events, header }: History): Generator<Sighting> {
  // A number is a counter or a position, and a text with a digit is a name or an id.
  const isState = (value: unknown): boolean =>
    typeof value === 'boolean' ||
    (typeof value === 'string' && /^\D+$/.test(value) && !header.topology.machines.includes(value));
  for (const { byMachine } of pollsBySystem(events).values()) {
    for (const [machine, polls] of byMachine) {
      let before: EventOf<'observation'> | undefined;
      for (const poll of polls) {
        const { t, role, state, reachable } = poll;
        if (before !== undefined && reachable) {
          if (role !== before.role && (role === 'primary' || role === 'replica' || role === 'none'))
            yield { t, machine, event: { role }, isChange: before.reachable };
          for (const [key, value] of Object.entries(state)) {
            if (value !== before.state[key] && isState(value))
              yield { t, machine, event: { state: { [key]: value } }, isChange: before.reachable };
          }
        }
        before = poll;
      }
    }
  }
}
