import { InvalidArgumentError } from 'commander';
import { duration } from '../../core/schema/duration.ts';

/** Parses an option that is a duration, such as `30m` or `90s`. */
export function timeSpan(text: string): number {
  const { success, data } = duration.safeParse(text);
  if (success && data > 0) return data;
  throw new InvalidArgumentError("Expected a time such as '30m' or '90s'.");
}
