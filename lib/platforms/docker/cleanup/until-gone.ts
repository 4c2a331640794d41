import { type Clock, monotonicClock } from '../../../core/async/clock.ts';
import { messageOf } from '../../../core/errors/errors.ts';

const CONFLICT_ENDS_WITHIN_MS = 30_000;
const POLL_MS = 100;

/**
 * Removes a Docker resource that another clean-up may be removing too. Docker answers 404 if that one was faster. It
 * answers 409 while that one is still removing this container, or a container that uses this volume.
 */
export async function untilGone(
  remove: () => Promise<unknown>,
  clock: Pick<Clock, 'now' | 'sleep'> = monotonicClock,
): Promise<void> {
  const deadline = clock.now() + CONFLICT_ENDS_WITHIN_MS;
  for (;;) {
    try {
      await remove();
      return;
    } catch (error) {
      const status = error instanceof Error && 'statusCode' in error ? error.statusCode : undefined;
      if (status === 404) return;
      // Docker may write into the folder of a container while it removes that folder.
      const isConflict = status === 409 || messageOf(error).includes('directory not empty');
      if (!isConflict || clock.now() >= deadline) throw error;
    }
    await clock.sleep(POLL_MS);
  }
}
