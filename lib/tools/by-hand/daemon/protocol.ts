import { z } from 'zod';
import { stepResultSchema } from '../../../history/step-result.ts';
import { unwrittenSchema } from '../clusters.ts';

/** The requests that the daemon accepts. Each connection carries one request, as a line of JSON. */
export const requestSchema = z.discriminatedUnion('order', [
  z.strictObject({ order: z.literal('stand') }).describe('Answered when the cluster is ready.'),
  z.strictObject({ order: z.literal('status') }),
  z.strictObject({ order: z.literal('fault'), fault: z.json(), target: z.json() }),
  z.strictObject({ order: z.literal('heal'), what: z.string().optional() }),
  z.strictObject({ order: z.literal('load-start'), workload: z.json().optional() }),
  z.strictObject({ order: z.literal('load-stop'), name: z.string().optional() }),
  z.strictObject({ order: z.literal('down') }),
]);

export type DaemonRequest = z.infer<typeof requestSchema>;

/** The daemon's replies: any number of progress messages, then one response. */
export const replySchema = z.union([
  z.strictObject({ progress: z.string(), detail: z.string().optional() }),
  z.strictObject({ done: z.json() }),
  z.strictObject({
    refused: z.object({ code: z.string(), message: z.string(), hint: z.string() }),
  }),
]);

export type Reply = z.infer<typeof replySchema>;

const proof = z.object({
  claim: z.string(),
  vantage: z.string(),
  observed: z.string(),
  holds: z.boolean(),
  cut: z.object({ from: z.string(), to: z.string() }).optional(),
});

const faultStatus = z.object({
  number: z.number(),
  fault: z.string(),
  whom: z.string(),
  note: z.string().optional(),
  lastsMs: z.number(),
  proofs: z.array(proof),
  results: z.array(stepResultSchema).optional(),
});

/** The response to each request. */
export const responseSchemas = {
  stand: z.object({ steady: z.boolean(), detail: z.string() }),
  status: z.object({ folder: z.string(), live: z.looseObject({ activity: z.string() }) }),
  fault: faultStatus,
  heal: z.array(faultStatus),
  'load-start': z.array(z.string()),
  'load-stop': z.array(z.string()),
  down: z.object({ folder: z.string(), unwritten: unwrittenSchema.optional() }),
} satisfies Readonly<Record<DaemonRequest['order'], z.ZodType>>;

export type DaemonResponse<Name extends DaemonRequest['order']> = z.infer<
  (typeof responseSchemas)[Name]
>;
