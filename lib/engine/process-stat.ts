import { TICK_MS } from './cpu-times.ts';
import { readIfThere } from './read-if-there.ts';

/** What the kernel says of a process. */
export interface ProcessStat {
  /** Printable, and without its arguments, which may hold secrets. */
  readonly name: string;
  readonly usedMs: number;
  /** In ticks since boot. */
  readonly startedAt: string;
}

/** Undefined of one that has ended. */
export const processStat = (pid: number | string): ProcessStat | undefined =>
  processStatIn(readIfThere(`/proc/${pid}/stat`) ?? '');

/**
 * Fields 2, 3, 14, 15 and 22 of proc_pid_stat(5); a name may have any sign in it. A process that has ended and was not
 * waited for is still listed, as a zombie, for as long as its parent likes.
 */
export function processStatIn(text: string): ProcessStat | undefined {
  const [, name, rest = ''] = /^\d+ \((.*)\) (.*)/s.exec(text) ?? [];
  const fields = rest.split(' ');
  const field = (number: number): string => fields[number - 3] ?? '';
  if (name === undefined || /[ZX]/.test(field(3))) return undefined;
  return {
    name: name.replace(/\p{Cc}/gu, '?'),
    usedMs: (Number(field(14)) + Number(field(15))) * TICK_MS,
    startedAt: field(22),
  };
}
