import type Docker from 'dockerode';
import type { Clock } from '../core/clock.ts';
import { HarnessError, messageOf } from '../core/errors.ts';
import { eventually, type Look } from '../core/eventually.ts';

const FREEZES_WITHIN_MS = 5_000;

/**
 * The freezer of control groups v1 gives up (and thaws again) when processes are forked faster than
 * it freezes them; the engine then says so, and that nothing was done.
 */
export async function pauseWhenItFreezes(container: Docker.Container, clock: Clock): Promise<void> {
  const look = async (): Promise<Look<true>> => {
    const refusal = await container.pause().then(
      () => undefined,
      (error: unknown) => messageOf(error),
    );
    if (refusal === undefined) return { done: true };
    if (/unable to freeze/.test(refusal)) return { state: refusal };
    throw new HarnessError('PAUSE', refusal, { hint: 'Run `blackstart doctor`.' });
  };
  await eventually('its processes freeze', look, { clock, withinMs: FREEZES_WITHIN_MS });
}

/** 304: it runs, or had ended, by itself. */
export function unlessAlready(error: unknown): void {
  if (statusOf(error) !== 304) throw error;
}

/** 409: it had ended by itself. */
export function unlessEnded(error: unknown): void {
  if (statusOf(error) !== 409) throw error;
}

export const statusOf = (error: unknown): unknown =>
  error instanceof Error && 'statusCode' in error ? error.statusCode : undefined;
