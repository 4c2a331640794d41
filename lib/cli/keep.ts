import { InvalidArgumentError } from 'commander';
import type { Keep } from '../harness/prune-runs.ts';

const unitsMs: Readonly<Record<string, number>> = {
  h: 3_600_000,
  d: 24 * 3_600_000,
  w: 7 * 24 * 3_600_000,
};

/** Parses which run folders to keep: a count of the newest (`500`), or an age (`30d`). */
export function parseKeep(text: string): Keep {
  const [, digits = '', unit = ''] = /^(\d+)([hdw]?)$/.exec(text) ?? [];
  const value = Number(digits);
  const isSound = digits !== '' && value >= 1 && Number.isSafeInteger(value * (unitsMs[unit] ?? 1));
  if (!isSound) {
    throw new InvalidArgumentError(
      'Expected a number of runs (500) or an age (12h, 30d, 8w), at least 1.',
    );
  }
  return unit === '' ? { newest: value } : { withinMs: value * (unitsMs[unit] ?? 1) };
}
