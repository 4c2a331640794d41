import { sum } from '../../../core/lists.ts';
import { shortList } from '../../../core/text/wording.ts';
import type { History } from '../../../history/events.ts';
import type { DataTally } from '../../../history/format/data-events.ts';
import type { EventOf } from '../../../history/history.ts';
import { excusedMachinesIn } from '../../verdict/down-nodes.ts';
import type { Finding, Measure } from '../../verdict/measure.ts';

/** Counts the records from before the load that a node lacks, or has changed. Only a waiver can allow that. */
export const lostOldData: Measure = {
  name: 'lost-old-data',
  unit: 'count',
  kind: 'safety',
  obligation: 'fixed',
  stalls: 'none',
  meaning: 'records from before the load that are missing or changed on a node at the end',
  of: (history) =>
    history.events
      .of('data-check')
      .filter(({ pass }) => pass === 'first')
      .map((first) => {
        const found = lossIn(history, first.system, ['preload', 'dump']);
        const doubt = whyNotOld(first, history);
        if (found.status !== 'known' || found.value === 0 || doubt === undefined) return found;
        const { subject, evidence, note } = found;
        return { subject, evidence, note, status: 'unknown', reason: `${note}, but ${doubt}` };
      }),
};

/**
 * The records of write steps that were lost, as a count or as a window. A system that has kept them
 * all gets no finding here, because its workloads already have one.
 */
export function lossesOfWriteSteps(history: History, amount: Amount): readonly Finding[] {
  const systems = history.events
    .of('data-check')
    .flatMap(({ system, tallies }) => (tallies.some(({ of }) => of === 'write') ? system : []));
  return [...new Set(systems)]
    .map((system) => lossIn(history, system, ['write'], amount))
    .filter((found) => found.status !== 'known' || found.value > 0);
}

type Amount = 'lost' | 'windowMs';
type Check = EventOf<'data-check'>;

export const DATA_NOUNS: Readonly<Record<DataTally['of'], string>> = {
  preload: 'old records',
  dump: 'restored rows',
  write: 'records of write steps',
};

const WHEN: Partial<Record<Check['pass'], string>> = {
  'before-rebuild': ' before a rebuild',
  restarted: ' after the final restart',
};

/** The worst of a system's checks after the faults. */
function lossIn(
  history: History,
  system: string,
  kinds: readonly DataTally['of'][],
  amount: Amount = 'lost',
): Finding {
  const checks = history.events
    .recorded('data-check')
    .filter(({ event }) => event.system === system && event.pass !== 'first')
    .map(({ event, position }) => {
      const tallies = event.tallies.filter(({ of }) => kinds.includes(of));
      return { ...event, tallies, position, value: sum(tallies, (one) => one[amount] ?? 0) };
    })
    .filter(({ tallies }) => tallies.length > 0);
  const base = { subject: { system }, evidence: checks.map(({ position }) => position), note: '' };
  const [worst] = checks.toSorted((one, other) => other.value - one.value);
  if (worst === undefined)
    return { ...base, status: 'unknown', reason: `the data of ${system} was not read at the end` };
  const { value, tallies, pass } = worst;
  const known = { ...base, status: 'known', value, resolution: 0 } as const;
  const losses = tallies
    .filter(({ lost }) => lost > 0)
    .map(
      ({ of, lost, records, details }) =>
        `${system} has lost ${lost.toLocaleString('en')} of ${records.toLocaleString('en')} ${DATA_NOUNS[of]}${WHEN[pass] ?? ''} (${shortList(details)})`,
    );
  if (value > 0) return { ...known, note: losses.join('; ') };
  const [reason] = checks.flatMap((check) => gapsIn(check, excusedMachinesIn(history, system)));
  if (reason !== undefined) return { ...base, status: 'unknown', reason };
  const notApplicable = tallies.every(({ unchecked }) => unchecked) && tallies[0]?.unchecked;
  return { ...known, ...(notApplicable && { notApplicable }) };
}

const gapsIn = ({ nodes, tallies }: Check, excused: readonly string[]): readonly string[] => [
  ...nodes.flatMap(({ machine, error }) =>
    error === undefined || excused.includes(machine) ? [] : `${machine} was not read: ${error}`,
  ),
  ...tallies.flatMap(({ unknown }) => unknown ?? []),
];

/**
 * Why the preloaded data may not have been durable before the first fault. A healthy cluster may
 * lose data that a node had not yet received or stored.
 */
function whyNotOld({ system, nodes, tallies }: Check, { events }: History): string | undefined {
  const lacking = tallies.flatMap(({ details }) => details);
  if (lacking.length > 0) return `some were lost before the first fault (${shortList(lacking)})`;
  const isReadLater = (name: string): boolean =>
    events
      .of('data-check')
      .flatMap((check) => (check.system === system ? check.nodes : []))
      .some(({ machine, skipped, error }) => machine === name && (skipped ?? error) === undefined);
  const young = nodes.find((one) => one.error ?? (one.skipped && isReadLater(one.machine)));
  return (
    young &&
    `${young.machine} may not have stored them before the first fault: ${young.error ?? young.skipped}`
  );
}
