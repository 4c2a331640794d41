import { existsSync, readdirSync } from 'node:fs';
import { sum } from '../../../core/lists.ts';
import { type ProcessStat, processStat } from './process-stat.ts';

/** By process id. */
export type ProgramTimes = ReadonlyMap<string, Pick<ProcessStat, 'name' | 'usedMs'>>;

/** All processes of one name, with their usage in percent of one CPU. */
export interface CpuConsumer {
  readonly name: string;
  readonly processes: number;
  readonly percent: number;
}

/** The CPU times of the other visible processes on this host. */
export function programTimes(): ProgramTimes {
  const entries = existsSync('/proc') ? readdirSync('/proc') : [];
  const others = entries.filter((id) => /^\d+$/.test(id) && Number(id) !== process.pid);
  return new Map(
    others.flatMap((id) => {
      const time = processStat(id);
      return time === undefined ? [] : [[id, time] as const];
    }),
  );
}

/** The programs that used CPU between two samples, the busiest first. */
export function consumersBetween(
  before: ProgramTimes,
  after: ProgramTimes,
  overMs: number,
): readonly CpuConsumer[] {
  const working = [...after]
    .map(([id, { name, usedMs }]) => ({ name, ms: usedMs - (before.get(id)?.usedMs ?? 0) }))
    .filter(({ ms }) => ms > 0);
  return [...Map.groupBy(working, ({ name }) => name)]
    .map(([name, all]) => ({
      name,
      processes: all.length,
      percent: Math.round((100 * sum(all, ({ ms }) => ms)) / overMs),
    }))
    .toSorted((one, other) => other.percent - one.percent);
}
