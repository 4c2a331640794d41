import type { z } from 'zod';
import { isDurationAt } from '../../../core/schema/duration.ts';
import { leavesOf, type Path, valueAt } from '../../../core/schema/path.ts';
import { isDuration } from '../syntax/assertion.ts';
import type { Problem } from './problem.ts';

/**
 * The durations of a document, and the limits on durations, that have no unit: `lasts: 30` would be
 * 30 ms. Zero needs none, and a key such as `delayMs` names it.
 */
export function bareDurations(schema: z.ZodType, document: unknown): readonly Problem[] {
  const isTimeLimit = (path: Path): boolean =>
    path.at(-1) === 'atMost' && isDuration(String(valueAt(document, path.with(-1, 'measure'))));
  return leavesOf(document)
    .filter(([, value]) => typeof value === 'number' && value !== 0)
    .filter(([path]) => !String(path.at(-1)).endsWith('Ms'))
    .filter(([path]) => isDurationAt(schema, path) || isTimeLimit(path))
    .map(([path, value]) => ({
      path,
      message: `expected a duration with a unit, such as ${value}s or ${value}ms, found ${value}`,
    }));
}
