import { z } from 'zod';
import { stepResultSchema } from '../step-result.ts';
import type { Current } from '../stored-names.ts';
import { assertionSchema } from './assertion.ts';
import { scheduled } from './header.ts';
import { absent, facts, json, machine, time } from './values.ts';

const proof = z.object({
  claim: z.string(),
  vantage: z
    .string()
    .describe('Where it was observed from. This is never the code that injected the fault.'),
  observed: z.string(),
  holds: z.boolean(),
  tooSlow: z
    .literal(true)
    .optional()
    .describe('The fault was observed. The proof failed only because something was too slow.'),
  alreadyDown: z
    .literal(true)
    .optional()
    .describe('The proof failed only because its service was already down before the fault.'),
  checkFailed: z.literal(true).optional().describe('The check itself ended with an error.'),
  cut: z
    .object({ from: z.string(), to: z.string() })
    .optional()
    .describe('The direction of a link, if the proof is that it is cut.'),
  damaged: z
    .object({ file: z.string(), services: z.array(z.string()) })
    .optional()
    .describe('The file that was damaged, and the services that use it, as machine/service.'),
  remedy: z
    .string()
    .optional()
    .describe(
      'What to do about a failed proof, if that does not follow from the kind of the fault.',
    ),
});

const step = z
  .int()
  .nonnegative()
  .optional()
  .describe(
    'The step of a fault that repeats, or targets machines one after another, from 0. Absent for any other fault.',
  );

export const injection = z.object({
  t: time,
  type: z.literal('blow'),
  index: z.int().describe('Position in the schedule, from 0.'),
  step,
  fault: z.string(),
  settings: facts,
  target: z.string().describe('The target as the scenario names it.'),
  machines: z.array(machine).describe('The machines that the target resolved to at the injection.'),
  services: z
    .array(z.string())
    .optional()
    .describe('The targeted services, as machine/service. Absent means all services.'),
  note: z
    .string()
    .optional()
    .describe('Present if the target names a service, but the fault affects the whole machine.'),
  absent,
  serving: z
    .record(z.string(), z.array(machine))
    .optional()
    .describe('The machines that carried the load of each system just before, the busiest first.'),
  isForReplicas: z
    .literal(true)
    .optional()
    .describe('Set if the target asks for replicas, which need not carry load.'),
});

export const ordered = z.object({
  t: time,
  type: z.literal('ordered'),
  index: z.int().describe('Position in the schedule, from 0: after those of the header.'),
  blow: scheduled.describe('A fault that was requested during the run.'),
  words: json.optional().describe('The fault and its target in the syntax of scenario files.'),
  expect: z.array(assertionSchema).optional().describe('Assertions about this fault alone.'),
});

export const injected = z.object({
  t: time.describe('When the fault took effect: f in the measures.'),
  type: z.literal('injected'),
  index: z.int(),
  step,
  uncertaintyMs: z.number().nonnegative().describe('The fault took effect within this time of t.'),
  orderedAt: time
    .exactOptional()
    .describe('When the injection began, if clients may have been affected before t.'),
  provenAt: time.exactOptional().describe('When the proofs had been collected.'),
  sinceTick: z
    .object({ ms: z.number(), resolutionMs: z.number() })
    .exactOptional()
    .describe('For a fault that waited for a timer: the time from the last observed tick to t.'),
  sinceEvent: z
    .object({
      ms: z.number(),
      resolutionMs: z.number(),
      machine,
      what: z.string().describe('The log line, role, state or path that was seen.'),
    })
    .exactOptional()
    .describe('For a fault that waited for an event: the time from that event to t.'),
  proofs: z.array(proof),
});

export const healed = z.object({
  t: time,
  type: z.literal('healed'),
  index: z.int(),
  step,
  orderedAt: time.exactOptional().describe('When the healing began.'),
  proofs: z.array(proof),
  results: z
    .array(stepResultSchema)
    .optional()
    .describe('For a step, whose end this event records: its result for each target.'),
});

export const fence = z.object({
  t: time.describe('When fencing cut or restored the power.'),
  type: z.literal('fence'),
  power: z.enum(['off', 'on']),
  machine,
  by: machine.describe(
    'The machine that requested it. Fencing counts as recovery, not as an injected fault.',
  ),
  orderedAt: time,
  uncertaintyMs: z.number().nonnegative(),
  proofs: z.array(proof),
});

export type Proof = Current<z.infer<typeof proof>>;
