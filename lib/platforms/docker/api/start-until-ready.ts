import { once } from 'node:events';
import { createInterface } from 'node:readline';
import type { Duplex } from 'node:stream';
import type Docker from 'dockerode';
import { monotonicClock } from '../../../core/async/clock.ts';
import { withTimeout } from '../../../core/async/within.ts';
import { HarnessError } from '../../../core/errors/errors.ts';
import { demultiplex } from './demultiplex.ts';

const READY_WITHIN_MS = 300_000;

/** Starts a container of a whole machine, and waits until it prints `ready`. */
export async function startUntilReady(
  docker: Docker,
  container: Docker.Container,
  machine: string,
): Promise<void> {
  const stream = (await container.attach({ stream: true, stdout: true, stderr: true })) as Duplex;
  const lines: string[] = [];
  const ready = Promise.withResolvers<void>();
  const ends = demultiplex(docker, stream).map((input) =>
    once(
      createInterface({ input }).on('line', (line) => {
        lines.push(line);
        if (line === 'ready') ready.resolve();
      }),
      'close',
    ),
  );
  const answered = Promise.race([ready.promise, Promise.allSettled(ends)]);
  try {
    await container.start();
    await withTimeout(monotonicClock, answered, READY_WITHIN_MS, `${machine} to boot`);
  } finally {
    stream.destroy();
  }
  if (lines.includes('ready')) return;
  throw new HarnessError('BOOT', `${machine} does not boot: ${lines.join('; ') || 'no output'}`, {
    hint: 'See docs/ansible-machines.md for what the host needs.',
  });
}
