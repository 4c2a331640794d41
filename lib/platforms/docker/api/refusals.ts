import type Docker from 'dockerode';
import type { Clock } from '../../../core/async/clock.ts';
import { eventually, type PollResult } from '../../../core/async/eventually.ts';
import { HarnessError, messageOf } from '../../../core/errors/errors.ts';

const FREEZES_WITHIN_MS = 5_000;

/**
 * Pauses a container, with retries. The cgroup v1 freezer gives up and thaws if processes fork
 * faster than it freezes them. Docker then reports an error and has changed nothing.
 */
export async function pauseWithRetry(container: Docker.Container, clock: Clock): Promise<void> {
  const attempt = async (): Promise<PollResult<true>> => {
    const refusal = await container.pause().then(
      () => undefined,
      (error: unknown) => messageOf(error),
    );
    if (refusal === undefined) return { done: true };
    if (/unable to freeze/.test(refusal)) return { state: refusal };
    throw new HarnessError('PAUSE', refusal, { hint: 'Run `blackstart doctor`.' });
  };
  await eventually('its processes freeze', attempt, { clock, withinMs: FREEZES_WITHIN_MS });
}

/** Ignores status 304: the container was already running, or already stopped. */
export function unlessAlready(error: unknown): void {
  if (statusOf(error) !== 304) throw error;
}

/** Ignores status 409: the container has already exited. */
export function unlessEnded(error: unknown): void {
  if (statusOf(error) !== 409) throw error;
}

/** Ignores status 404: it does not exist, or was removed from outside. */
export function unlessGone(error: unknown): undefined {
  if (statusOf(error) !== 404) throw error;
}

export const statusOf = (error: unknown): unknown =>
  error instanceof Error && 'statusCode' in error ? error.statusCode : undefined;
