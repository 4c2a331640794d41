import { z } from 'zod';
import { phaseMarkerSchema } from '../outage-records.ts';
import { unhealthySchema } from './run-events.ts';
import { facts, machine, time } from './values.ts';

export const observation = z.object({
  t: time,
  type: z.literal('observation'),
  system: z.string(),
  machine,
  reachable: z.boolean(),
  role: z
    .string()
    .describe(
      'The role that the machine reports: primary, replica or none. It is unknown if it cannot be determined.',
    ),
  members: z
    .array(machine)
    .describe('The members of its cluster as the machine reports them, including itself.'),
  answers: z
    .boolean()
    .nullish()
    .describe(
      'Whether it responds to requests addressed to it through another system, such as a message broker. Null if that could not be determined.',
    ),
  holds: z
    .array(z.string())
    .optional()
    .describe('The exclusive resources that it owns, such as a virtual IP or a shared disk.'),
  joining: z
    .literal(true)
    .optional()
    .describe('It is a new node that has not been seen in its cluster yet.'),
  indirect: z
    .literal(true)
    .optional()
    .describe('The machine cannot be asked for its role, so only another machine reports it.'),
  steppingDown: z
    .literal(true)
    .optional()
    .describe('It was primary, and is expected to give up that role at any moment.'),
  managed: z
    .literal(true)
    .optional()
    .describe('A cluster manager gives it its role, and must never run two primaries.'),
  error: z.string().optional().describe('The error that the status check got, if any.'),
  state: facts.describe("The state in the product's own terms."),
});

export const virtualIps = z.object({
  t: time,
  type: z.literal('virtual-ips'),
  owners: z
    .record(z.string(), z.array(machine))
    .describe(
      'For each virtual IP that was seen so far: the machines with power whose kernel has it now.',
    ),
});

export const redundancy = z.object({
  t: time,
  type: z.literal('redundancy'),
  system: z.string(),
  full: z.boolean(),
  detail: z.string(),
  provisional: z
    .literal(true)
    .optional()
    .describe('It is full only apart from an effect of a read, which has yet to end.'),
});

const keySetting = z.object({
  system: z.string(),
  machine,
  decides: z.enum(['loss', 'recovery']),
  name: z.string(),
  value: z.string(),
});

export type KeySetting = z.output<typeof keySetting>;

export const steadiness = z.object({
  t: time,
  type: z.literal('steadiness'),
  keySettings: z
    .array(keySetting)
    .optional()
    .describe(
      'Before the first fault: the settings of a deployment that usually decide a loss or a recovery.',
    ),
  index: z
    .int()
    .nonnegative()
    .optional()
    .describe(
      'The position in the schedule of the fault that waited for it. Absent for the initial steady state.',
    ),
  step: z
    .int()
    .positive()
    .optional()
    .describe('Set if a later step of a rolling fault waited for it.'),
  steady: z.boolean(),
  stoppedBy: z
    .int()
    .nonnegative()
    .optional()
    .describe(
      'Set if the entry was to follow the previous one: the position of the entry that failed or was skipped.',
    ),
  missedEvent: z
    .literal(true)
    .optional()
    .describe('Set if the entry was not injected because its event did not come.'),
  detail: z.string(),
  unhealthy: z
    .array(unhealthySchema)
    .optional()
    .describe(
      'For the initial steady state: checks that did not pass. Those with fromStart are repeated at the end.',
    ),
  healthy: z
    .array(z.string())
    .optional()
    .describe(
      'For the initial steady state of a deployment: the services and checks that are good.',
    ),
});

export const log = z.object({
  t: time,
  type: z.literal('log'),
  machine,
  service: z.string(),
  line: z.string(),
  signs: z
    .array(phaseMarkerSchema)
    .optional()
    .describe('The recovery phases that this line ends, if any.'),
  repair: z
    .object({
      action: z.string(),
      rebuilt: machine.optional().describe('The machine whose data was replaced.'),
    })
    .optional()
    .describe("What Blackstart did in an operator's place, if this line reports that."),
});

export const file = z.object({
  t: time,
  type: z.literal('file'),
  machine,
  change: z.literal('renamed'),
  path: z.string().describe('The new path, as the service sees it. Only a search records renames.'),
});
