import { existsSync, readdirSync } from 'node:fs';
import { monotonicClock } from '../../../core/async/clock.ts';
import { sum } from '../../../core/lists.ts';
import { runProgram } from '../../../core/run-program.ts';
import { cpuTimes, type ProcessStat, processStat, TICK_MS } from './cpu-times.ts';

/** The measured CPU capacity of this host. Percentages are relative to one CPU. */
export interface HostCapacity {
  readonly cpuCount: number;
  /** The CPU used by programs that are already running. */
  readonly takenPercent: number;
  /** Those programs, as far as they are visible, the busiest first. */
  readonly takers: readonly CpuConsumer[];
  /** The CPU that new programs get, beside those of `takers`, if they try to use all CPUs. */
  readonly givenPercent: number;
  /**
   * The CPU time in ms of one benchmark unit while all CPUs run the benchmark. A unit is one
   * program start plus as much computation. Undefined if the benchmark timed out.
   */
  readonly pieceMs: number | undefined;
}

const SAMPLE_MS = 200;
const PIECES = 15;
const WORK_WITHIN_MS = 600;

/**
 * Takes about 0.4 s, or 0.9 s on an overloaded host. Undefined if the kernel reports no CPU times.
 */
export async function measureHost(): Promise<HostCapacity | undefined> {
  const taken = await takenByOthers();
  if (taken === undefined) return undefined;
  const each = await Promise.all(Array.from({ length: taken.cpuCount }, work));
  return { ...taken, ...sumOf(each) };
}

/** Subtracts this process, whose threads are still compiling the code that it has just loaded. */
async function takenByOthers(): Promise<
  Omit<HostCapacity, 'givenPercent' | 'pieceMs'> | undefined
> {
  const programs = programTimes();
  const [before, ownBefore, since] = [cpuTimes(), process.cpuUsage(), monotonicClock.now()];
  await monotonicClock.sleep(SAMPLE_MS);
  const programsAfter = programTimes();
  const [after, own, overMs] = [
    cpuTimes(),
    process.cpuUsage(ownBefore),
    monotonicClock.now() - since,
  ];
  if (before === undefined || after === undefined) return undefined;
  const takenMs = Math.max(0, (after.busy - before.busy) * TICK_MS - (own.user + own.system) / 1e3);
  const { cpuCount } = after;
  return {
    cpuCount,
    takenPercent: Math.min(Math.round((100 * takenMs) / overMs), cpuCount * 100),
    takers: consumersBetween(programs, programsAfter, overMs),
  };
}

interface Work {
  /** The CPU time that it used; undefined if it timed out. */
  readonly usedMs: number | undefined;
  readonly tookMs: number;
}

/** The time of one benchmark unit on the reference host of cpu-needs.ts. */
export const REFERENCE_PIECE_MS = 9;

/**
 * Adds up the benchmark workers. For one that timed out, the CPU time of the reference host is used, which is more than
 * it got.
 */
export function sumOf(each: readonly Work[]): Pick<HostCapacity, 'givenPercent' | 'pieceMs'> {
  const needsMs = PIECES * REFERENCE_PIECE_MS;
  const given = sum(each, ({ usedMs = needsMs, tookMs }) => usedMs / tookMs);
  const done = each.flatMap(({ usedMs }) => usedMs ?? []);
  const pieceMs = sum(done) / done.length / PIECES;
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

async function work(): Promise<Work> {
  const { stdout, durationMs } = await runProgram('sh', ['-c', SCRIPT], {
    timeout: WORK_WITHIN_MS,
    killSignal: 'SIGKILL',
    reject: false,
  });
  return { usedMs: cpuMsIn(String(stdout)), tookMs: durationMs };
}

/**
 * Adds up the output of the shell's `times`: its own and its children's user and system time, as
 * `0m0.120000s`.
 */
export function cpuMsIn(output: string): number | undefined {
  const times = [...output.matchAll(/(\d+)m([\d.]+)s/g)];
  if (times.length !== 4) return undefined;
  return sum(times, ([, min, sec]) => Number(min) * 60_000 + Number(sec) * 1_000);
}

/** By process id. */
type ProgramTimes = ReadonlyMap<string, Pick<ProcessStat, 'name' | 'usedMs'>>;

/** All processes of one name, with their usage in percent of one CPU. */
interface CpuConsumer {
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
