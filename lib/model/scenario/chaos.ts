import { z } from 'zod';
import { UsageError } from '../../core/errors/errors.ts';
import { checkCall } from '../../core/schema/check-call.ts';
import { duration } from '../../core/schema/duration.ts';
import { isPlain } from '../../core/schema/path.ts';
import { assertionSchema } from '../../history/format/assertion.ts';
import { waiverSchema } from '../../history/format/waiver.ts';
import { eventFields, hasOneKind } from './node-event.ts';
import type { Scenario } from './scenario.ts';
import { repeatSchema } from './schedule.ts';

/**
 * Defines a named scenario: `chaos('galera-kill', { title: ..., expect: [...] })`. The name is the
 * argument of `blackstart run`.
 */
export function chaos(name: string, scenario: Omit<Scenario, 'name'>): Scenario {
  // The topology has been checked, and is large.
  const topology = isPlain(scenario?.topology)
    ? { name: scenario.topology.name }
    : scenario?.topology;
  checkCall(
    { ...scenario, topology },
    { name: `scenario ${name}`, callee: chaos, schema: scenarioShape },
  );
  if (/^[a-z][a-z0-9-]*$/.test(name)) return { ...scenario, name };
  throw new UsageError(
    `scenario name: expected lower-case letters, digits and '-', found '${name}'`,
    {
      hint: "For example 'galera-kill': it is a command-line argument and a folder name.",
    },
  );
}

const target = z.object({
  selection: z.discriminatedUnion('select', [
    z.object({ select: z.literal('role'), role: z.string() }),
    z.object({ select: z.literal('machine'), number: z.number() }),
    z
      .object({ select: z.literal('named'), names: z.array(z.string()) })
      .refine(({ names }) => names.length > 0, { error: 'expected the name of a machine' }),
    z.object({ select: z.literal('some'), count: z.number() }),
    z.object({ select: z.enum(['all', 'minority', 'majority', 'primaries', 'replicas', 'event']) }),
  ]),
  order: z.discriminatedUnion('order', [
    z.object({ order: z.enum(['together', 'rolling']) }),
    z.object({ order: z.literal('staggered'), everyMs: duration }),
  ]),
});

const fault = z.object({ kind: z.string() });

const when = z
  .object({ withPrevious: z.literal(true).optional() })
  .catchall(duration)
  .refine((given) => Object.keys(given).length > 0, { error: 'expected a time' });

/** What a scenario in TypeScript needs. The functions that build its topology, workloads and faults check their own options. */
const scenarioShape = z.object({
  title: z.string(),
  topology: z.object({ name: z.string() }),
  workloads: z.array(z.object({ name: z.string() })),
  setup: z.array(z.object({ step: fault, target })).optional(),
  schedule: z.array(
    z.object({
      when,
      jitterMs: duration,
      tick: z.object({ of: z.string(), afterMs: duration }).optional(),
      event: z
        .strictObject({
          ...eventFields,
          on: target.optional(),
          withinMs: duration.optional(),
          afterMs: duration.optional(),
        })
        .check(hasOneKind)
        .optional(),
      repeat: repeatSchema.optional(),
      fault,
      target,
    }),
  ),
  expect: z.array(assertionSchema),
  waivers: z.array(waiverSchema).optional(),
  timing: z.record(z.string(), duration).optional(),
});
