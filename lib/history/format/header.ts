import { z } from 'zod';
import { predictedSchema } from '../outage-records.ts';
import { storedCommand } from '../stored-command.ts';
import type { Current } from '../stored-names.ts';
import { assertionSchema } from './assertion.ts';
import { facts, machine } from './values.ts';
import { waiverSchema } from './waiver.ts';

/** The version of the history format. A reader rejects versions that it does not know. */
export const HISTORY_VERSION = 1;

export const workload = z.object({
  name: z.string(),
  system: z.string(),
  vocabulary: z.string(),
  settings: facts.optional().describe('Settings that its data model needs, for example a total.'),
  machines: z
    .array(machine)
    .optional()
    .describe(
      'The machines of its system. Each must be read at the end. Absent means all machines.',
    ),
  nodes: z
    .array(z.string())
    .optional()
    .describe(
      'The nodes of its system, as machine/service. Older runs lack them for a built-in system.',
    ),
  proxies: z
    .array(z.string())
    .optional()
    .describe('The proxies that clients connect to, as machine/service.'),
  nodesAreAlike: z
    .literal(true)
    .optional()
    .describe('Set if the nodes share nothing and start from the same files.'),
  lanes: z.int().positive(),
  intervalMs: z.number().positive().describe('The probe interval d, across all clients.'),
  closedLoop: z
    .literal(true)
    .optional()
    .describe('Set if clients wait for each response. intervalMs is then the longest interval.'),
  deadlineMs: z
    .number()
    .positive()
    .describe('A probe is good if it succeeds within this time after it was due.'),
});

export const scheduled = z.object({
  atMs: z.number().optional().describe('The time after the start of the chaos phase.'),
  recoveredWithinMs: z
    .number()
    .optional()
    .describe(
      'Instead of atMs: inject once all earlier faults are healed and the cluster has recovered. This is the timeout for that.',
    ),
  afterPreviousMs: z
    .number()
    .optional()
    .describe('Instead of atMs: begin this long after the previous entry has ended.'),
  withPrevious: z
    .literal(true)
    .optional()
    .describe('afterPreviousMs counts from the beginning of the previous entry.'),
  jitterMs: z.number(),
  tick: z
    .object({ of: z.string(), afterMs: z.number() })
    .optional()
    .describe('When due, the fault waits for a tick of this timer, and then for afterMs.'),
  event: z
    .object({ what: z.string(), withinMs: z.number(), afterMs: z.number() })
    .optional()
    .describe(
      'When due, the fault waits for this event for at most withinMs, and then for afterMs.',
    ),
  fault: z.string().describe('The kind of the fault or step.'),
  settings: facts,
  lastsMs: z.number(),
  until: z
    .enum(['served', 'written'])
    .optional()
    .describe(
      'The fault ends as soon as clients are served again, or the next write step has ended. lastsMs is the limit.',
    ),
  repeat: z
    .object({ times: z.int(), upFor: z.number() })
    .optional()
    .describe('The fault is injected this often, with pauses of upFor ms. Each time is a step.'),
  target: z.string(),
});

export const headerSchema = z.object({
  type: z.literal('header'),
  format: z.literal('blackstart-history'),
  version: z.int(),
  run: z.string().describe('Run id, unique.'),
  scenario: z.string(),
  title: z.string().describe('The scenario in one sentence.'),
  seed: z.int(),
  startedAt: z.string().describe('Wall-clock time at t = 0, ISO 8601. For display only.'),
  topology: z.object({
    name: z.string(),
    settings: facts,
    machines: z.array(machine),
    services: z
      .record(z.string(), z.array(z.string()))
      .optional()
      .describe('The services of each system, as machine/service. Absent if there is one system.'),
  }),
  workloads: z.array(workload),
  setup: z
    .array(scheduled.pick({ fault: true, settings: true, target: true }))
    .optional()
    .describe('The steps that run before the load starts.'),
  schedule: z.array(scheduled),
  stabilityMs: z.number().positive().describe('Stability window W.'),
  observeEveryMs: z
    .number()
    .positive()
    .describe('The interval between status checks of a machine.'),
  expect: z.array(assertionSchema),
  waivers: z.array(waiverSchema).optional().describe('The failures that the user has accepted.'),
  operatorStarts: z
    .array(z.string())
    .optional()
    .describe('The services that Blackstart starts after a boot or a crash, as an operator would.'),
  mayStayUnhealthy: z
    .array(z.string())
    .optional()
    .describe('What need not be as healthy at the end as before the first fault.'),
  caches: z
    .array(z.string())
    .optional()
    .describe('The systems that the scenario declares as caches. They may lose their data.'),
  notApplicable: z
    .array(z.object({ workload: z.string(), measure: z.string(), because: z.string() }))
    .optional()
    .describe("Measures that cannot find anything, given how a system stores a workload's data."),
  finalRestart: z
    .literal(false)
    .optional()
    .describe(
      'Set if the run ends without a restart of all services, and so has only live final reads.',
    ),
  replay: storedCommand.describe('The command that repeats the run.'),
  versions: z.record(z.string(), z.string()),
  commit: z
    .string()
    .optional()
    .describe(
      "The git commit of the user's project, or else of the working folder. It ends in -dirty if a tracked file had changes.",
    ),
  ownSettings: z
    .array(z.string())
    .optional()
    .describe(
      "The lines of configuration that come from the user's files, and that the built-in files do not have.",
    ),
  configuration: z
    .record(z.string(), z.array(z.string()))
    .optional()
    .describe(
      'The configuration lines of each system, each prefixed with its file name. Comments and secrets are removed.',
    ),
  foretold: z
    .array(predictedSchema)
    .optional()
    .describe('Recovery times predicted from that configuration, if a formula is known.'),
});

export type Header = Current<z.infer<typeof headerSchema>>;
export type WorkloadFacts = z.infer<typeof workload>;
