import { sum } from '../../../../core/lists.ts';
import type { Add, Read, SetHistory } from '../types.ts';
import { covers } from './arbitrary-set.ts';

/** A slow reference implementation that follows the definitions of the checker and the measures literally. */
export function naiveCounts({ adds, reads, finalReads }: SetHistory) {
  const of = (...outcomes: readonly Add['outcome'][]) =>
    new Set(adds.filter(({ outcome }) => outcomes.includes(outcome)).map(({ value }) => value));
  const acknowledged = of('ok');
  const possible = of('ok', 'info', 'open');
  const finals = finalReads.map(({ elements }) => new Set(Array.from(elements)));
  const inAll = (value: number) => finals.every((held) => held.has(value));
  const lost = finals.length === 0 ? [] : [...acknowledged].filter((value) => !inAll(value));
  const ordered = [...reads].sort(
    (one, other) =>
      one.invokedAt - other.invokedAt || one.settledAt - other.settledAt || one.id - other.id,
  );
  const holds = ({ elements }: Read, value: number) => Array.from(elements).includes(value);
  const seenBefore = (time: number, value: number) =>
    reads.some((read) => read.settledAt < time && holds(read, value));
  const acknowledgedBefore = (time: number, value: number) =>
    adds.some((add) => add.outcome === 'ok' && add.value === value && add.settledAt < time);
  const final = ordered.at(-1);
  const isPresentAtEnd = (value: number) =>
    finals.length > 0 ? inAll(value) : final !== undefined && holds(final, value);
  const stable = [...possible].filter(isPresentAtEnd);
  const flickers = stable.map((value) => {
    const gone = ordered
      .filter((read) => covers(read, value))
      .map((read) => seenBefore(read.invokedAt, value) && !holds(read, value));
    return gone.filter((absent, at) => absent && gone[at - 1] !== true).length;
  });
  const missing = ordered.map((read) =>
    [...acknowledged].filter(
      (value) =>
        covers(read, value) && acknowledgedBefore(read.invokedAt, value) && !holds(read, value),
    ),
  );
  const allReads = [...reads, ...finalReads].map(({ elements }) => Array.from(elements));
  const sighted = new Set(allReads.flat());
  const attempts = (value: number) =>
    adds.filter((add) => add.value === value && add.outcome !== 'fail').length;
  const restarted = finals.filter((_, at) => finalReads[at]?.pass === 'restarted');
  const live = finals.filter((_, at) => finalReads[at]?.pass === 'live');
  const lacks = (held: ReadonlySet<number>, value: number) => !held.has(value);
  return {
    lost: lost.length,
    phantoms: [...new Set(finals.flatMap((held) => [...held]))].filter(
      (value) => !possible.has(value),
    ).length,
    duplicates: [...sighted].filter((value) =>
      allReads.some(
        (held) => held.filter((one) => one === value).length > Math.max(1, attempts(value)),
      ),
    ).length,
    flicker: sum(flickers),
    flickering: flickers.filter((count) => count > 0).length,
    stale: missing.filter((values) => values.length > 0).length,
    lagging: missing.filter((values) => values.some((value) => !lost.includes(value))).length,
    missing: missing
      .map((values) => values.length)
      .filter((count) => count > 0)
      .sort(),
    divergence: [...sighted].filter((value) =>
      [live, restarted].some(
        (pass) => pass.some((held) => held.has(value)) && pass.some((held) => lacks(held, value)),
      ),
    ).length,
  };
}
