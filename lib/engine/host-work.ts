import { execFile } from 'node:child_process';
import { monotonicClock } from '../core/clock.ts';
import { cpuTimes, TICK_MS } from './cpu-times.ts';
import { programTimes, type Taker, takersBetween } from './program-times.ts';

/** What this host can do at a moment, measured; percent are of one processor. */
export interface HostWork {
  readonly processors: number;
  /** What is taken of them by who runs there already. */
  readonly takenPercent: number;
  /** Those of them that can be seen, the busiest first. */
  readonly takers: readonly Taker[];
  /** What programs get that want all of them, beside the others. */
  readonly givenPercent: number;
  /**
   * Processor time of a piece of work while all processors do such, in ms: a program that is started, and
   * as much computing. Undefined where it took too long to tell.
   */
  readonly pieceMs: number | undefined;
}

const LOOK_MS = 200;
const PIECES = 15;
const WORK_WITHIN_MS = 600;

/** Takes some 0.4 s, and 0.9 s on a host that has no time. Undefined where the kernel does not tell. */
export async function measureHost(): Promise<HostWork | undefined> {
  const taken = await takenByOthers();
  if (taken === undefined) return undefined;
  const each = await Promise.all(Array.from({ length: taken.processors }, work));
  return { ...taken, ...sumOf(each) };
}

/** Threads of this process still compile what it has just loaded: they are no others. */
async function takenByOthers(): Promise<Omit<HostWork, 'givenPercent' | 'pieceMs'> | undefined> {
  const programs = programTimes();
  const [before, ownBefore, since] = [cpuTimes(), process.cpuUsage(), monotonicClock.now()];
  await monotonicClock.sleep(LOOK_MS);
  const programsAfter = programTimes();
  const [after, own, overMs] = [
    cpuTimes(),
    process.cpuUsage(ownBefore),
    monotonicClock.now() - since,
  ];
  if (before === undefined || after === undefined) return undefined;
  const takenMs = Math.max(0, (after.busy - before.busy) * TICK_MS - (own.user + own.system) / 1e3);
  const { processors } = after;
  return {
    processors,
    takenPercent: Math.min(Math.round((100 * takenMs) / overMs), processors * 100),
    takers: takersBetween(programs, programsAfter, overMs),
  };
}

interface Work {
  /** Processor time that it used; undefined where it was not done in time. */
  readonly usedMs: number | undefined;
  readonly tookMs: number;
}

/** On the host that needs were measured on (processor-needs.ts). */
export const REFERENCE_PIECE_MS = 9;

/** What was not done in time has got less than it needs on that host. */
export function sumOf(each: readonly Work[]): Pick<HostWork, 'givenPercent' | 'pieceMs'> {
  const needsMs = PIECES * REFERENCE_PIECE_MS;
  const given = each.reduce((sum, { usedMs = needsMs, tookMs }) => sum + usedMs / tookMs, 0);
  const done = each.flatMap(({ usedMs }) => usedMs ?? []);
  const pieceMs = done.reduce((sum, ms) => sum + ms, 0) / done.length / PIECES;
  return {
    givenPercent: Math.round(given * 100),
    pieceMs: done.length === 0 ? undefined : Math.round(pieceMs * 10) / 10,
  };
}

const SCRIPT = `n=0
while [ $n -lt ${PIECES} ]; do
  n=$((n + 1)); i=0
  while [ $i -lt 5000 ]; do i=$((i + 1)); done
  /bin/true
done
times`;

function work(): Promise<Work> {
  const since = monotonicClock.now();
  const limits = { timeout: WORK_WITHIN_MS, killSignal: 'SIGKILL' } as const;
  return new Promise((resolve) => {
    execFile('sh', ['-c', SCRIPT], limits, (_, told) =>
      resolve({ usedMs: processorMsIn(told), tookMs: monotonicClock.now() - since }),
    );
  });
}

/** `times` of a shell tells user and system time of itself and of its children: `0m0.120000s`. */
export function processorMsIn(told: string): number | undefined {
  const times = [...told.matchAll(/(\d+)m([\d.]+)s/g)];
  if (times.length !== 4) return undefined;
  return times.reduce((sum, [, min, sec]) => sum + Number(min) * 60_000 + Number(sec) * 1_000, 0);
}
