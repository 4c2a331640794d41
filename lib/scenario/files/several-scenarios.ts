import { z } from 'zod';
import type { Path } from '../../core/schema/path.ts';
import type { Problem } from './problems/problem.ts';

/** `incident.yaml`, or `blackstart.yaml#blackout` for one scenario of a file. */
export const isFileReference = (text: string): boolean =>
  /\.(ya?ml|json)(#[a-z][a-z0-9-]*)?$/i.test(text);

/** Splits a reference into the path and the name of the scenario, if it has one. */
export function splitReference(reference: string): readonly [path: string, name?: string] {
  const [, path, name] = /^(.*\.(?:ya?ml|json))#([a-z][a-z0-9-]*)$/is.exec(reference) ?? [];
  return path === undefined || name === undefined ? [reference] : [path, name];
}

/** One scenario of a file. */
export interface Entry {
  readonly document: unknown;
  /** Its name if the file has several; otherwise undefined. */
  readonly name: string | undefined;
  /** Moves a problem of the document to its place in the file. */
  readonly locate: (problem: Problem) => Problem;
}

const fields = z.record(z.string(), z.unknown());
const listSchema = z.looseObject({ scenarios: z.array(fields).min(1) });

/**
 * The scenarios of a parsed file. With `scenarios`, each entry is one, and takes the keys that it lacks
 * from the top of the file. The waivers at the top apply in addition to its own.
 */
export function entriesOf(value: unknown): readonly Entry[] | Problem {
  if (typeof value !== 'object' || value === null || !('scenarios' in value)) {
    return [{ document: value, name: undefined, locate: (problem) => problem }];
  }
  const { data } = listSchema.safeParse(value);
  if (data === undefined)
    return {
      path: ['scenarios'],
      message: 'expected a list of scenarios, each with its name, title and schedule',
    };
  const { scenarios, ...shared } = data;
  const names = scenarios.map(({ name }) => String(name));
  const twice = names.findIndex(
    (name, index) => name !== 'undefined' && names.indexOf(name) !== index,
  );
  if (twice !== -1)
    return {
      path: ['scenarios', twice, 'name'],
      message: `expected a unique name, found a second '${names[twice]}'`,
    };
  return scenarios.map((own, index) => {
    const [first, more] = [own['waivers'], shared['waivers']];
    const isJoined = Array.isArray(first) && Array.isArray(more);
    return {
      document: { ...shared, ...own, ...(isJoined && { waivers: [...first, ...more] }) },
      name: names[index],
      locate: (problem) => {
        const [key = problem.key, place, ...rest] = problem.path;
        if (isJoined && key === 'waivers' && Number(place) >= first.length)
          return { ...problem, path: [key, Number(place) - first.length, ...rest] };
        const isShared = String(key) in shared && !(String(key) in own);
        const path: Path = isShared ? problem.path : ['scenarios', index, ...problem.path];
        return { ...problem, path };
      },
    };
  });
}
