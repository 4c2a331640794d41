import type { Named } from './syntax/named.ts';

type Options = Readonly<Record<string, unknown>>;

/** Changes some options of a named recipe. Nested options are merged. */
export function withOptions(named: Named, changes: Options): Named {
  if (Object.keys(changes).length === 0) return named;
  const name = chosenName(named);
  const given = typeof named === 'string' ? {} : named[name];
  return { [name]: merged(isOptions(given) ? given : {}, changes) };
}

/** The recipe's name. */
export const chosenName = (named: Named): string =>
  typeof named === 'string' ? named : (Object.keys(named)[0] ?? '');

const merged = (before: Options, changes: Options): Options => ({
  ...before,
  ...Object.fromEntries(
    Object.entries(changes).map(([key, value]) => {
      const was = before[key];
      return [key, isOptions(was) && isOptions(value) ? merged(was, value) : value];
    }),
  ),
});

const isOptions = (value: unknown): value is Options =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
