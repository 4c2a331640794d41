import { createInterface } from 'node:readline';
import { monotonicClock } from '../../../lib/core/async/clock.ts';
import { eventually } from '../../../lib/core/async/eventually.ts';
import { demultiplex } from '../../../lib/platforms/docker/api/demultiplex.ts';
import type { Ready } from '../../../lib/platforms/docker/setup/set-up.ts';

/**
 * Prints the wall time about every 2 ms while the container has a network. It starts no process per
 * heartbeat.
 */
const BEAT =
  'exec 9<> <(:); while compgen -G "/sys/class/net/eth*" > /dev/null; do echo $EPOCHREALTIME; read -t 0.002 -u 9; done';

const BEGINS_WITHIN_MS = 5_000;

/**
 * The heartbeats that a process in a container prints until it is killed, paused or disconnected.
 */
export interface Beats extends Disposable {
  /** Wall time of the last beat, ms. */
  last(): number;
}

export async function watchBeats(docker: Ready['docker'], container: string): Promise<Beats> {
  const process = await docker.getContainer(container).exec({
    Cmd: ['bash', '-c', BEAT],
    AttachStdout: true,
    AttachStderr: true,
  });
  const stream = await process.start({});
  let last = Number.NaN;
  for (const output of demultiplex(docker, stream)) {
    createInterface({ input: output }).on('line', (line) => {
      last = wallTimeOf(line);
    });
  }
  const poll = async () =>
    Number.isFinite(last) ? { done: true as const } : { state: 'no beat yet' };
  await eventually(`${container} beats`, poll, {
    clock: monotonicClock,
    withinMs: BEGINS_WITHIN_MS,
    everyMs: 5,
  });
  return { last: () => last, [Symbol.dispose]: () => stream.destroy() };
}

/** The last $EPOCHREALTIME in a program's output, in ms since the epoch. */
export function wallTimeOf(output: string): number {
  const [seconds] = output.match(/\d{9,}\.\d{6}(?!.*\d{9,}\.\d{6})/s) ?? [];
  if (seconds === undefined) throw new Error(`expected a time, found: ${output.trim()}`);
  return Number(seconds) * 1_000;
}
