import { type Clock, monotonicClock } from '../core/async/clock.ts';
import { eventually } from '../core/async/eventually.ts';
import { within } from '../core/async/within.ts';
import { FINAL_READ_LIMITS } from './final-read.ts';

const CHECK_EVERY_MS = 500;

/**
 * Waits for one read for as long as the count that it reports grows, within the limits of a final
 * read. After a timeout, the caller must end the read by closing its connection.
 */
export async function whileProgressing<T>(
  what: string,
  read: (report: (count: number) => void) => Promise<T>,
  clock: Clock = monotonicClock,
): Promise<T> {
  let reached = 0;
  const reading = read((count) => {
    reached = count;
  });
  const ended = Promise.allSettled([reading]);
  const poll = async () =>
    (await within(clock, CHECK_EVERY_MS, ended)) === 'late'
      ? { state: `${reached} so far`, reached }
      : { done: true };
  await eventually(what, poll, { ...FINAL_READ_LIMITS, clock, everyMs: 0 });
  return reading;
}

const MS_PER_ELEMENT = 50;

/** The timeout of a read that has a single answer, and so shows no progress. It grows with the data. */
export const timeToReadMs = (elements: number, leastMs: number): number =>
  Math.min(Math.max(leastMs, elements * MS_PER_ELEMENT), FINAL_READ_LIMITS.withProgressMs);
