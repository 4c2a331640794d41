import { z } from 'zod';
import { UsageError } from '../core/errors/errors.ts';
import { maskable } from '../core/text/masker.ts';
import { assignedSecretsIn, MASK, SECRET_NAME } from '../core/text/secrets.ts';
import { type Reference, reference } from './options.ts';

/** A text with variables in it, a reference, or a list of both that is joined. */
export const template = z.union([reference, z.number(), z.boolean(), z.array(reference)]);

export type Template = z.output<typeof template>;

const VARIABLE = /\$\$|\$\{\w+(?:\.[\w-]+)*\}|\$[a-z_]\w*(?:\.[\w-]+)*/gi;

/** Replaces each reference by its value, and `$$` by `$`. */
export const fill = (given: Template, resolve: (reference: Reference) => string): string =>
  [given]
    .flat()
    .map((part) =>
      typeof part === 'object'
        ? resolve(part)
        : String(part).replaceAll(VARIABLE, (found) => (found === '$$' ? '$' : resolve(found))),
    )
    .join('');

/**
 * The references in the value of a header, a field or a variable with this name.
 *
 * @throws UsageError if it has a secret itself
 */
export function referencesIn(name: string, given: Template): readonly Reference[] {
  const found: Reference[] = [];
  const rest = fill(given, (one) => {
    found.push(one);
    return MASK;
  });
  const needsOne = SECRET_NAME.test(name) || /authorization$/i.test(name);
  const hasSecret =
    (needsOne && found.length === 0 && maskable([rest]).length > 0) ||
    assignedSecretsIn(rest).length > 0 ||
    /\/\/[^/\s:@]*:[^/\s*]+@/.test(rest);
  if (!hasSecret) return found;
  throw new UsageError(
    `expected a reference such as $VARIABLE in ${name}; a secret itself would be stored with each run`,
    { hint: 'docs/deployment.md shows how to refer to credentials.' },
  );
}
