import { text } from 'node:stream/consumers';
import type Docker from 'dockerode';
import { monotonicClock } from '../../../core/async/clock.ts';
import { withTimeout } from '../../../core/async/within.ts';
import { HarnessError } from '../../../core/errors/errors.ts';
import { withoutNetwork } from '../api/container-options.ts';
import { startIn } from '../api/exec.ts';
import { demultiplex } from '../api/output.ts';

/** A container that makes, copies or changes disks. */
export interface DiskHelper extends AsyncDisposable {
  readonly container: Docker.Container;
  /** Resolves to the output of a command, and rejects if it fails. */
  run(command: readonly string[], input?: NodeJS.ReadableStream): Promise<string>;
}

export interface HelperOptions {
  readonly docker: Docker;
  readonly imageOf: (name: 'machine') => string;
  readonly labels: Readonly<Record<string, string>>;
}

/** A command may copy many GiB. */
const ENDS_WITHIN_MS = 1_800_000;

export async function startDiskHelper(
  { docker, imageOf, labels }: HelperOptions,
  settings: Docker.HostConfig,
): Promise<DiskHelper> {
  const container = await docker.createContainer({
    Image: imageOf('machine'),
    Labels: { ...labels },
    ...withoutNetwork(settings),
  });
  await container.start();
  return {
    container,
    run: async (command, input) => {
      const what = command.slice(0, 2).join(' ');
      const { process, stream } = await startIn(container, command, monotonicClock, {
        input: input === undefined ? 'none' : 'open',
      });
      input?.once('error', () => stream.end()).pipe(stream);
      const reading = Promise.all(demultiplex(docker, stream).map((one) => text(one)));
      const output = (await withTimeout(monotonicClock, reading, ENDS_WITHIN_MS, what))
        .join('')
        .trim();
      if ((await process.inspect()).ExitCode === 0) return output;
      throw new HarnessError('DISK', `${what}: ${output}`, {
        hint: 'Check that this host has free space, and that no other disk fault is active.',
      });
    },
    [Symbol.asyncDispose]: () => container.remove({ force: true }),
  };
}
