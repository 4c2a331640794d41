import { existsSync, readdirSync } from 'node:fs';
import { TICK_MS } from './cpu-times.ts';
import { readIfThere } from './read-if-there.ts';

export interface ProgramTime {
  /** Without its arguments, which may hold secrets. */
  readonly name: string;
  readonly usedMs: number;
}

/** By process id. */
export type ProgramTimes = ReadonlyMap<string, ProgramTime>;

/** All processes of one name, and what they took of one processor. */
export interface Taker {
  readonly name: string;
  readonly processes: number;
  readonly percent: number;
}

/** Of the other processes of this host, as far as they can be seen. */
export function programTimes(): ProgramTimes {
  const entries = existsSync('/proc') ? readdirSync('/proc') : [];
  const others = entries.filter((id) => /^\d+$/.test(id) && Number(id) !== process.pid);
  return new Map(
    others.flatMap((id) => {
      const time = programTimeIn(readIfThere(`/proc/${id}/stat`) ?? '');
      return time === undefined ? [] : [[id, time] as const];
    }),
  );
}

/** Fields 2, 14 and 15 of proc_pid_stat(5); a name may have any sign in it. */
export function programTimeIn(stat: string): ProgramTime | undefined {
  const [, name, user, system] = /^\d+ \((.*)\)(?: \S+){11} (\d+) (\d+) /s.exec(stat) ?? [];
  if (name === undefined) return undefined;
  return { name: name.replace(/\p{Cc}/gu, '?'), usedMs: (Number(user) + Number(system)) * TICK_MS };
}

/** Who worked between two looks, the busiest first. */
export function takersBetween(
  before: ProgramTimes,
  after: ProgramTimes,
  overMs: number,
): readonly Taker[] {
  const working = [...after]
    .map(([id, { name, usedMs }]) => ({ name, ms: usedMs - (before.get(id)?.usedMs ?? 0) }))
    .filter(({ ms }) => ms > 0);
  return [...Map.groupBy(working, ({ name }) => name)]
    .map(([name, all]) => ({
      name,
      processes: all.length,
      percent: Math.round((100 * all.reduce((sum, { ms }) => sum + ms, 0)) / overMs),
    }))
    .toSorted((one, other) => other.percent - one.percent);
}
