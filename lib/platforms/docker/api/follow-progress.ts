import type Docker from 'dockerode';
import { HarnessError } from '../../../core/errors/errors.ts';

/** One message of a pull, a build or an import. */
export interface DockerMessage {
  readonly id?: string;
  readonly status?: string;
  readonly stream?: string;
  readonly error?: string;
}

export interface FollowOptions {
  readonly onMessage?: (message: DockerMessage) => void;
  readonly signal?: AbortSignal | undefined;
}

/** Waits for a pull, build or import to end. Rejects with Docker's error message if it fails. */
export function followProgress(
  docker: Docker,
  stream: NodeJS.ReadableStream,
  { onMessage = () => undefined, signal }: FollowOptions = {},
): Promise<void> {
  return new Promise((resolve, reject) => {
    signal?.addEventListener('abort', () => reject(signal.reason), { once: true });
    docker.modem.followProgress(
      stream,
      (error, messages: readonly DockerMessage[]) => {
        const failure = error?.message ?? messages.find((message) => message.error)?.error;
        if (failure === undefined) resolve();
        else reject(new HarnessError('ENGINE_JOB', failure, { hint: 'Run `blackstart doctor`.' }));
      },
      onMessage,
    );
  });
}
