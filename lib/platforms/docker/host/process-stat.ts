import { TICK_MS } from './cpu-times.ts';
import { readIfThere } from './read-if-there.ts';

/** A process as /proc/<pid>/stat reports it. */
export interface ProcessStat {
  /** Printable, and without its arguments, which may hold secrets. */
  readonly name: string;
  readonly usedMs: number;
  /** In ticks since boot. */
  readonly startedAt: string;
}

/** Undefined if the process has exited. */
export const processStat = (pid: number | string): ProcessStat | undefined =>
  processStatIn(readIfThere(`/proc/${pid}/stat`) ?? '');

/**
 * Parses fields 2, 3, 14, 15 and 22 of proc_pid_stat(5). A name may contain any character. A zombie
 * counts as exited, because it stays listed until its parent waits for it.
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
