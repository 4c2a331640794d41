import { randomInt } from 'node:crypto';

/**
 * A run's id: its start time (UTC), and six random characters. They distinguish the runs that a thousand
 * hosts start in the same second.
 */
export function newRunId(now: Date): string {
  const [day, time] = now.toISOString().slice(0, 19).replaceAll(/[-:]/g, '').split('T');
  return `${day}-${time}-${randomInt(36 ** 5, 36 ** 6).toString(36)}`;
}

/** A seed for a run that was not given one. It is printed, so that the run can be repeated. */
export const newSeed = (): number => randomInt(1, 2 ** 31 - 1);
