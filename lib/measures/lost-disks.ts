import type { Measure } from '../core/measure.ts';
import { ofVisits, type Visit } from './visits.ts';
import type { Checked } from './vocabulary.ts';

/** Servers that ran from another disk than they began with: the same identity, without what they had written. */
export const lostDisks: Measure = {
  name: 'lost-disks',
  unit: 'count',
  kind: 'safety',
  meaning: 'servers that came back with a new disk',
  of: (history) => ofVisits(history, check),
};

function check(visits: readonly Visit[]): Checked {
  const seen = visits.flatMap(({ id, running }) => running.map((guest) => ({ ...guest, id })));
  const servers = Map.groupBy(seen, ({ name }) => name);
  const lost = [...servers].flatMap(([name, [first, ...later]]) => {
    const other = later.find(({ disk }) => disk !== first?.disk);
    return other === undefined
      ? []
      : [{ id: other.id, words: `${name} had ${first?.disk}, then ${other.disk}` }];
  });
  const grounds = {
    ids: lost.map(({ id }) => id),
    note: [`of ${servers.size} servers`, ...lost.map(({ words }) => words)].join('; '),
  };
  const away = [...servers.keys()].filter(
    (name) => !visits.at(-1)?.running.some((guest) => guest.name === name),
  );
  if (away.length === 0) return { ...grounds, status: 'known', value: lost.length };
  if (lost.length > 0) return { ...grounds, status: 'censored', atLeast: lost.length };
  return { status: 'unknown', reason: `${away.join(', ')} ran nowhere in the end` };
}
