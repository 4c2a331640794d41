import { z } from 'zod';
import {
  downSchema,
  effectiveSchema,
  restartSchema,
  unhealthySchema,
} from '../history/format/run-events.ts';
import { waiverSchema } from '../history/format/waiver.ts';
import { OUTAGE_PHASES, predictedSchema } from '../history/outage-records.ts';
import { stepResultSchema } from '../history/step-result.ts';

/** The version of results.json. It changes if a field is removed or changes its meaning. */
export const RESULTS_VERSION = 1;

const verdictKind = z.enum(['pass', 'fail', 'unknown', 'skipped', 'error']);
const unit = z.enum(['ms', 'count', 'percent']);

const subject = z.object({
  blow: z.int().nonnegative().optional().describe('Position of the fault in the schedule, from 0.'),
  step: z
    .int()
    .nonnegative()
    .optional()
    .describe(
      'The repetition of a fault, or the position of the machine in a rolling fault, from 0.',
    ),
  workload: z.string().optional().describe('Name of the workload.'),
  system: z.string().optional().describe('Name of the system.'),
  machine: z
    .string()
    .optional()
    .describe('Name of the machine, if the measure has a finding for each machine.'),
});

const found = {
  subject: subject.describe('What was measured; empty for the whole run.'),
  note: z.string().describe('More detail as text; may be empty.'),
  evidenceCount: z
    .int()
    .nonnegative()
    .describe('Number of events in history.jsonl that are its evidence.'),
  notApplicable: z
    .string()
    .exactOptional()
    .describe('Why the measure could not have found anything else; absent if it could.'),
};

const resolution = z
  .number()
  .nonnegative()
  .describe('The value is accurate to within this, in the unit of the measure.');

const known = z.object({
  ...found,
  status: z.literal('known').describe('It was measured.'),
  value: z.number().describe('In the unit of the measure.'),
  resolution,
});

const censored = z.object({
  ...found,
  status: z
    .literal('censored')
    .describe('The recording or the fault ended first: there is no value.'),
  atLeast: z.number().describe('A lower bound. The true value is greater.'),
  resolution,
});

const unknown = z.object({
  ...found,
  status: z.literal('unknown').describe('The evidence is missing: there is no value.'),
  reason: z.string().describe('What is missing, in one sentence.'),
});

const measured = {
  measure: z
    .string()
    .describe('Name of the measure, for example rto.all: docs/reference/measures.md.'),
  unit: unit.describe('Unit of values, limits and resolutions: ms, count or percent.'),
};

const assertion = z.object({
  ...measured,
  atMost: z.number().describe('The limit: the greatest value that is allowed, in that unit.'),
  verdict: z
    .enum(['pass', 'fail', 'unknown'])
    .describe('Whether the assertion holds; unknown if the evidence does not decide.'),
  because: z.string().describe('Why, in one sentence.'),
  isObligation: z
    .literal(true)
    .optional()
    .describe('Set if no assertion asks for it. It is listed because it is violated or unknown.'),
  isWaived: z.literal(true).optional().describe('Set if it passes only by a waiver.'),
  asTrial: z
    .enum(['pass', 'fail', 'unknown'])
    .optional()
    .describe(
      'For an assertion with a rate, which one run cannot decide: whether it held in this run.',
    ),
  finding: z
    .discriminatedUnion('status', [known, censored, unknown])
    .describe('The finding, with the resolution that the harness achieved in this run.'),
});

const injection = z.object({
  blow: z.int().nonnegative().describe('Position in the schedule, from 0.'),
  step: subject.shape.step,
  fault: z.string().describe('Kind of the fault or step, for example kill.'),
  target: z.string().describe('The target as the scenario names it, for example role primary.'),
  machines: z
    .array(z.string())
    .describe('The machines that the target resolved to; empty if the fault was not injected.'),
  note: z
    .string()
    .optional()
    .describe('Present if the target names a service, but the fault affects the whole machine.'),
  fromMs: z
    .number()
    .optional()
    .describe('When the fault took effect, since the run began; absent if that was not observed.'),
  toMs: z
    .number()
    .optional()
    .describe('When the fault was healed; absent if that was not observed.'),
  proven: z
    .boolean()
    .describe('Whether both the fault and its healing were observed independently.'),
  results: z.array(stepResultSchema).optional().describe('For a step: its result for each target.'),
});

const phase = z
  .enum(OUTAGE_PHASES)
  .describe(
    'The phase: noticed is detection, decided is election, moved is failover, served is first success, clients back is full recovery.',
  );

const outage = z.object({
  subject: subject.describe('Its fault and workload.'),
  outageMs: z
    .number()
    .describe(
      'The sum of the observed phases. It equals rto.all, unless later outages make that longer.',
    ),
  way: z
    .string()
    .optional()
    .describe('The recovery path that clients waited for, if one was observed.'),
  phases: z
    .array(
      z.discriminatedUnion('status', [
        z.object({
          phase,
          status: z.literal('seen').describe('A log line or a response proves its end.'),
          ms: z
            .number()
            .describe('Time since the end of the previous observed phase, or since the fault.'),
          endsAtMs: z.number().describe('Time since the fault.'),
          resolutionMs: z.number().describe('Its end is accurate to within this.'),
          proof: z.string().describe('That log line or response.'),
        }),
        z.object({
          phase,
          status: z
            .literal('not seen')
            .describe('Its time is included in the next observed phase.'),
        }),
      ]),
    )
    .describe('All five, in their order.'),
  foretold: predictedSchema
    .optional()
    .describe('The downtime predicted from the configuration, if there is a formula.'),
  overrun: z
    .string()
    .optional()
    .describe('A sentence that is present if the outage was longer than predicted.'),
});

const workload = z.object({
  name: z.string().describe('Name of the workload, as used in subjects.'),
  system: z.string().describe('The system that it sends operations to.'),
  vocabulary: z.string().describe('Its data model, for example set.'),
  clients: z.int().positive().describe('Number of clients, each with its own connection.'),
  intervalMs: z.number().positive().describe('Time between two operations, over all clients.'),
  deadlineMs: z
    .number()
    .positive()
    .describe('An operation counts as served if it succeeds within this time.'),
});

/** What results.json holds: the JSON Schema of docs/results.schema.json is made from this. */
export const resultsSchema = z
  .object({
    format: z.literal('blackstart-results').describe('Which format this is.'),
    version: z
      .literal(RESULTS_VERSION)
      .describe('Version of the format. Later releases may add fields without changing it.'),
    run: z.string().describe('Run id, unique.'),
    scenario: z.string().describe('Name of the scenario.'),
    title: z.string().describe('The scenario in one sentence.'),
    seed: z.int().describe('The seed of every random choice in the run.'),
    startedAt: z.string().describe('Wall-clock time at which it began, ISO 8601, UTC.'),
    durationMs: z
      .number()
      .nonnegative()
      .describe('Time from the start to the last recorded event.'),
    topology: z
      .object({
        name: z.string().describe('Name of the topology, for example galera.'),
        machines: z.array(z.string()).describe('Names of its machines.'),
      })
      .describe('What was started.'),
    workloads: z.array(workload).describe('The load that ran against each system.'),
    verdict: verdictKind.describe('The verdict of the run: docs/reference/verdicts.md.'),
    because: z.string().describe('Why, in one sentence.'),
    hint: z
      .string()
      .optional()
      .describe('What to do if the run was skipped, ended in an error, or the host was too slow.'),
    exitCode: z.int().describe('Exit code of the command line for that verdict.'),
    doubts: z
      .array(z.string())
      .describe('Reasons why the run is inconclusive. A run with any of them cannot pass.'),
    gaps: z
      .array(
        z.object({
          code: z.string().describe('Its kind, which does not change.'),
          because: z.string().describe('A sentence.'),
        }),
      )
      .optional()
      .describe('All that the run could not show, each with a code; absent if there is nothing.'),
    waivers: z
      .array(
        waiverSchema.partial({ reason: true }).extend({
          key: z
            .enum(['waivers', 'expect', 'mayStayUnhealthy', 'operatorStarts'])
            .describe('The key of the scenario that has it.'),
          isNeeded: z.boolean().describe('Whether it made a difference in this run.'),
        }),
      )
      .optional()
      .describe('What the scenario waives; absent if it waives nothing.'),
    damage: z
      .array(z.string())
      .optional()
      .describe(
        'Missing or wrong data, split brain and lost redundancy, whether or not they are waived.',
      ),
    down: z
      .array(
        downSchema.omit({ rejectedBy: true }).extend({
          after: z
            .enum(['faults', 'restart'])
            .describe('Whether it stayed down after the faults or after the final restart.'),
          untilMs: z.number().describe('When the run stopped waiting for it, since the run began.'),
        }),
      )
      .optional()
      .describe('Services that did not come back; absent if all did.'),
    unhealthy: z
      .array(
        unhealthySchema.omit({ lacks: true }).extend({
          isAllowed: z.boolean().describe("Whether the scenario's mayStayUnhealthy names it."),
        }),
      )
      .optional()
      .describe('What else was not healthy at the end.'),
    summary: z.string().describe('What happened, with downtime and data loss, in a few sentences.'),
    conditions: z
      .string()
      .optional()
      .describe(
        'For a pass: the size of the data, the age of the cluster, the load, and how long it was watched afterwards.',
      ),
    expectations: z
      .array(assertion)
      .describe('The assertions, with one entry for each finding that was checked.'),
    notApplicable: z
      .array(
        assertion
          .pick({ measure: true, unit: true, atMost: true, because: true })
          .extend({ subject: found.subject }),
      )
      .optional()
      .describe(
        'Assertions that cannot fail and are therefore not counted; absent if there are none.',
      ),
    measurements: z
      .array(
        z.discriminatedUnion('status', [
          known.extend(measured),
          censored.extend(measured),
          unknown.extend(measured),
        ]),
      )
      .describe('Everything that was measured, with or without an assertion.'),
    blows: z.array(injection).describe('The faults of the schedule, injected or not.'),
    outages: z
      .array(outage)
      .optional()
      .describe('Every outage that ended, split into phases; absent if there was none.'),
    settings: z
      .array(effectiveSchema)
      .optional()
      .describe('The settings that each system reported after it had formed; absent if none did.'),
    restarts: z
      .array(restartSchema)
      .optional()
      .describe(
        'Restarts of services that no fault or step has ordered; absent if there were none.',
      ),
    replay: z.string().describe('The command that repeats the run.'),
    versions: z
      .record(z.string(), z.string())
      .describe('Versions by name: Blackstart, Node, Docker, the kernel and the images.'),
    commit: z
      .string()
      .optional()
      .describe(
        "The git commit of the user's project, or else of the working folder. It ends in -dirty if a tracked file had changes.",
      ),
  })
  .meta({ title: 'Blackstart results of one run' });

/** The contents of results.json. */
export type Results = z.infer<typeof resultsSchema>;

/** The published JSON Schema. It allows unknown fields, because later releases may add some. */
export const publishedResultsSchema = (): object => z.toJSONSchema(resultsSchema, { io: 'input' });
