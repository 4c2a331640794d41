import { createInterface } from 'node:readline';
import type Docker from 'dockerode';
import { type Clock, monotonicClock } from '../core/clock.ts';
import { HarnessError } from '../core/errors.ts';
import type { PulseWatch } from '../core/service.ts';
import { inTime } from '../core/within.ts';
import { demultiplex } from './demultiplex.ts';
import { exec, startIn } from './exec.ts';

const BEAT_MS = 10;
const FIRST_BEAT_WITHIN_MS = 5_000;

/** Listens to a process in a container that says a word every few milliseconds. */
export async function watchPulse(
  docker: Docker,
  container: Docker.Container,
  clock: Clock,
): Promise<PulseWatch> {
  // It ends with its input: the engine goes on taking its output when nobody listens.
  const beat = `while echo beat; do sleep ${BEAT_MS / 1_000}; done & read _; kill $!; wait`;
  const { stream } = await startIn(container, ['sh', '-c', beat], clock, { input: 'open' });
  const first = Promise.withResolvers<void>();
  let heardAt = Number.NaN;
  let gapMs = BEAT_MS;
  for (const output of demultiplex(docker, stream)) {
    createInterface({ input: output }).on('line', (line) => {
      if (line !== 'beat') return;
      const now = clock.now();
      if (!Number.isNaN(heardAt)) gapMs = now - heardAt;
      heardAt = now;
      first.resolve();
    });
  }
  await inTime(clock, first.promise, FIRST_BEAT_WITHIN_MS, 'the first beat of a pulse');
  return {
    last: () => ({ at: heardAt, uncertaintyMs: Math.max(BEAT_MS, gapMs) + 2 * BEAT_MS }),
    [Symbol.asyncDispose]: async () => {
      stream.destroy();
    },
  };
}

/** Processors that a busy loop beside the service gets: processor time by time, as the shell tells. */
export async function cpuShare(
  docker: Docker,
  container: Docker.Container,
  { forMs }: { readonly forMs: number },
): Promise<number> {
  // Nanoseconds by sched-stats in the kernel's documentation; else ticks by proc_pid_stat(5), fields 14 and 15. While it
  // measures, the shell starts no process: of a starved service that alone would take all the time.
  const script = [
    'if [ -r /proc/$$/schedstat ]; then per=1000000000; look() { read used rest < /proc/$$/schedstat; }',
    'else per=$(getconf CLK_TCK); look() { read stat < /proc/$$/stat; set -- $stat; shift 13; used=$(($1 + $2)); }; fi',
    `now() { read up rest < /proc/uptime; hundredths=\${up%.*}\${up#*.}; }`,
    `now; look; from=$up; before=$used; end=$((hundredths + ${Math.round(forMs / 10)}))`,
    'while [ $hundredths -lt $end ] || [ $used = $before ]; do',
    '  i=0; while [ $i -lt 200 ]; do i=$((i + 1)); done; now; look',
    'done',
    'echo "share $before $used $from $up $per"',
  ].join('\n');
  const { output } = await inTime(
    monotonicClock,
    exec(docker, container, ['sh', '-c', script]),
    forMs + 60_000,
    'a measurement of the processors that a service gets',
  );
  return shareOf(output);
}

/** Throws where any number is missing: what could not be measured is not zero. */
export function shareOf(output: string): number {
  const [before, after, from, to, perSecond] =
    output
      .match(/share (\d+) (\d+) ([\d.]+) ([\d.]+) (\d+)/)
      ?.slice(1)
      .map(Number) ?? [];
  const share =
    before === undefined || after === undefined || perSecond === undefined
      ? Number.NaN
      : (after - before) / perSecond / ((to ?? Number.NaN) - (from ?? Number.NaN));
  if (share > 0 && Number.isFinite(share)) return share;
  throw new HarnessError('CPU', `expected a share of processor time, found: ${output.trim()}`, {
    hint: 'The image of the service needs sh.',
  });
}
