import { type ZodType, z } from 'zod';
import { facts } from '../../core/history/format/values.ts';
import { type DefinitionFunction, invalidResultError } from './errors.ts';

/**
 * Schemas for the return values of a definition's functions, as far as the harness depends on them.
 */
export const resultSchemas = {
  arguments: z.array(z.string()),
  environment: z.record(z.string(), z.string()),
  poll: z.object({
    role: z.enum(['primary', 'replica', 'none', 'unknown']).optional(),
    members: z.array(z.string()).optional(),
    state: facts.optional(),
  }),
  redundancy: z.object({ full: z.boolean(), detail: z.string() }),
  failover: z.object({ minMs: z.number(), maxMs: z.number(), knob: z.string() }),
  prepare: z.unknown(),
  execute: z.discriminatedUnion('type', [
    z.object({ type: z.literal('ok') }),
    z.object({
      type: z.enum(['fail', 'info']),
      error: z.object(
        { code: z.string(), message: z.string() },
        { error: 'expected { code, message }' },
      ),
    }),
  ]),
  readAll: z.array(z.unknown()),
} satisfies Readonly<Record<string, ZodType>>;

/**
 * Returns a function's result if it matches the schema.
 *
 * @throws UsageError that lists the mismatches
 */
export function validated<Answer>(
  part: DefinitionFunction,
  expected: ZodType,
  answer: Answer,
): Answer {
  const { error } = expected.safeParse(answer, { reportInput: true });
  if (error === undefined) return answer;
  const problems = error.issues.map(
    ({ path, message, input }) =>
      `${JSON.stringify(input) ?? 'nothing'}${path.length === 0 ? '' : ` as ${path.join('.')}`} (${message})`,
  );
  throw invalidResultError(part, problems);
}
