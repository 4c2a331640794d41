import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { z } from 'zod';
import { UsageError } from '../../core/errors/errors.ts';
import { packageFolder } from '../../core/package-folder.ts';
import { keysAt } from '../../core/schema/keys.ts';
import { nearest } from '../../core/text/suggest.ts';
import { dataModels } from '../../scenario/workloads/data-models.ts';
import type { ProductDefinition } from './definition.ts';

const functionSchema = z.custom<unknown>((value) => typeof value === 'function', {
  error: ({ input }) =>
    `expected a function, found ${input === undefined ? 'nothing' : typeof input}`,
});

const expecting = (expected: string) => ({
  error: ({ input }: { readonly input?: unknown }) =>
    `expected ${expected}, found ${input === undefined ? 'nothing' : JSON.stringify(input)}`,
});

const pathOrUrl = z.union([z.string(), z.instanceof(URL)], expecting('a path or a URL'));

export const pathOf = (where: string | URL): string =>
  where instanceof URL ? fileURLToPath(where) : resolve(where);

const clientSchema = z.strictObject({
  execute: functionSchema,
  prepare: functionSchema.optional(),
  readAll: functionSchema.optional(),
});

const dataModelError = ({
  code,
  keys,
}: {
  readonly code: string;
  readonly keys?: unknown;
}): string =>
  code !== 'unrecognized_keys'
    ? 'expected an object with a client for each data model'
    : `expected a data model (${dataModels.join(', ')}), found ${String(keys)}`;

/** The keys are documented in definition.ts. */
const schema = z.strictObject({
  name: z
    .string()
    .regex(/^[a-z][a-z0-9-]*$/, expecting("a name of lower-case letters, digits and '-'")),
  image: pathOrUrl.refine((where) => existsSync(join(pathOf(where), 'Dockerfile')), {
    error: ({ input }) => `expected a folder with a Dockerfile, found none in ${String(input)}`,
  }),
  port: z.int(expecting('a port')).min(1, expecting('a port')).max(65_535, expecting('a port')),
  nodes: z.literal([1, 2, 3, 4, 5, 6, 7, 8, 9], expecting('a number from 1 to 9')).optional(),
  config: z
    .strictObject({
      folder: pathOrUrl.refine((where) => existsSync(pathOf(where)), {
        error: ({ input }) => `expected a folder, found nothing at ${String(input)}`,
      }),
      target: z.string(),
    })
    .optional(),
  data: z
    .array(z.string().regex(/^\/[^:]+$/, expecting('the absolute path of a folder in the image')))
    .readonly()
    .optional(),
  arguments: functionSchema.optional(),
  environment: functionSchema.optional(),
  memoryMiB: z.number(expecting('a number')).positive(expecting('more than 0')).optional(),
  poll: functionSchema,
  redundancy: functionSchema.optional(),
  dataModels: z.strictObject(
    Object.fromEntries(dataModels.map((model) => [model, clientSchema.optional()])),
    { error: dataModelError },
  ),
  failover: functionSchema.optional(),
  survives: z
    .strictObject({
      workloads: z.array(z.looseObject({}), expecting('a list of workloads')).nonempty(),
      expect: z.array(z.looseObject({}), expecting('a list of assertions')),
      faults: z.array(z.string(), expecting('names of faults')).optional(),
    })
    .optional(),
});

/**
 * Validates the argument of `defineProduct`, because the command line loads TypeScript without type
 * checking. Reports all errors at once.
 */
export function checkDefinition(definition: ProductDefinition): void {
  const { success, error } = schema.safeParse(definition);
  if (success) return;
  const problems = error.issues.map((issue) => {
    const { path, message } = issue;
    return `${path.length === 0 ? '' : `${path.join('.')}: `}${message}${suggestionFor(issue)}`;
  });
  const name = typeof definition.name === 'string' ? ` ${definition.name}` : '';
  throw new UsageError(`product${name}: ${problems.join(`\nproduct${name}: `)}`, {
    hint: `See ${join(packageFolder, 'examples', 'etcd')} for a documented example.`,
  });
}

/** Suggests valid keys for unknown ones. */
function suggestionFor(issue: z.core.$ZodIssue): string {
  if (issue.code !== 'unrecognized_keys') return '';
  const known = keysAt(schema, issue.path.map(String));
  const suggested = issue.keys.flatMap((key) => nearest(key, known) ?? []);
  return suggested.length === 0 ? '' : `; did you mean ${suggested.join(', ')}?`;
}
