import { monotonicClock } from './clock.ts';
import { within } from './within.ts';

/**
 * Waits for a response. Rejects with the name of the server if that takes longer than `withinMs`.
 */
export async function responseWithin<T>(
  who: string,
  withinMs: number,
  answer: Promise<T>,
): Promise<T> {
  const found = await within(monotonicClock, withinMs, answer);
  if (found !== 'late') return found.value;
  throw new Error(`${who}: no answer within ${withinMs} ms`);
}
