import { z } from 'zod';
import { downSchema, effectiveSchema } from '../core/history.ts';
import { foretoldSchema, OUTAGE_PHASES } from '../core/recovery.ts';

/** The version of results.json; a field that goes, or changes its meaning, changes it. */
export const RESULTS_VERSION = 1;

const verdictKind = z.enum(['pass', 'fail', 'unknown', 'skipped', 'error']);
const unit = z.enum(['ms', 'count', 'percent']);

const subject = z.object({
  blow: z.int().nonnegative().optional().describe('Position in the schedule, from 0.'),
  step: z
    .int()
    .nonnegative()
    .optional()
    .describe('Of a blow that meets machines one after another, which one, from 0.'),
  workload: z.string().optional().describe('Name of the workload.'),
  system: z.string().optional().describe('Name of the system.'),
  machine: z
    .string()
    .optional()
    .describe('Name of the machine, of a measure that looks at each alone.'),
});

const found = {
  subject: subject.describe('What it is about; empty for the whole run.'),
  note: z.string().describe('What the number does not say, for people; may be empty.'),
  evidenceCount: z
    .int()
    .nonnegative()
    .describe('How many events of the history it rests on; history.jsonl has them.'),
  notApplicable: z
    .string()
    .exactOptional()
    .describe('Why nothing else could have been found; absent if something could.'),
};

const resolution = z
  .number()
  .nonnegative()
  .describe('The value is right to within this much, in the unit of the measure.');

const known = z.object({
  ...found,
  status: z.literal('known').describe('It was measured.'),
  value: z.number().describe('In the unit of the measure.'),
  resolution,
});

const censored = z.object({
  ...found,
  status: z.literal('censored').describe('The recording ended first: there is no value.'),
  atLeast: z.number().describe('The value is greater than this. It is never a value itself.'),
  resolution,
});

const unknown = z.object({
  ...found,
  status: z.literal('unknown').describe('The evidence is missing: there is no value.'),
  reason: z.string().describe('What is missing, in one sentence.'),
});

const measured = {
  measure: z.string().describe('Name of the measure, for example rto.all: docs/measures.md.'),
  unit: unit.describe('Of values, bounds and resolutions: ms, a count, or percent.'),
};

const expectation = z.object({
  ...measured,
  atMost: z.number().describe('The greatest value that is allowed, in that unit; 0 is none.'),
  verdict: z
    .enum(['pass', 'fail', 'unknown'])
    .describe('Whether it holds; unknown where the evidence does not decide.'),
  because: z.string().describe('Why, in one sentence.'),
  finding: z
    .discriminatedUnion('status', [known, censored, unknown])
    .describe('What was found, with the resolution that it has under the load of this run.'),
});

const blow = z.object({
  blow: z.int().nonnegative().describe('Position in the schedule, from 0.'),
  step: subject.shape.step,
  fault: z.string().describe('Kind of the fault, for example kill.'),
  target: z.string().describe('Whom the scenario names, for example role primary.'),
  machines: z.array(z.string()).describe('Whom that was when the blow fell; empty if it did not.'),
  note: z
    .string()
    .optional()
    .describe('Present if the target names a service, but the fault affects the whole machine.'),
  fromMs: z
    .number()
    .optional()
    .describe('Instant of the harm, since the run began; absent where none was seen.'),
  toMs: z.number().optional().describe('Instant of its removal; absent where none was seen.'),
  proven: z.boolean().describe('Whether harm and removal were both seen from somewhere else.'),
});

const phase = z.enum(OUTAGE_PHASES).describe('Which phase of the outage.');

const outage = z.object({
  subject: subject.describe('Its blow and workload.'),
  outageMs: z.number().describe('Its rto.all: the sum of the phases that were seen.'),
  way: z.string().optional().describe('The recovery that clients waited for, if one was seen.'),
  phases: z
    .array(
      z.discriminatedUnion('status', [
        z.object({
          phase,
          status: z.literal('seen').describe('A log line or an answer proves its end.'),
          ms: z.number().describe('Since the end of the last phase that was seen, or the blow.'),
          endsAtMs: z.number().describe('Since the blow.'),
          resolutionMs: z.number().describe('Its end is right to within this much.'),
          proof: z.string().describe('That line or answer.'),
        }),
        z.object({
          phase,
          status: z.literal('not seen').describe('Its time is part of the next one that was seen.'),
        }),
      ]),
    )
    .describe('All five, in their order.'),
  foretold: foretoldSchema.optional().describe('What its files let expect, if that is known.'),
  overrun: z.string().optional().describe('Where it took longer than those allow, in a sentence.'),
});

const workload = z.object({
  name: z.string().describe('Name of the workload, as subjects have it.'),
  system: z.string().describe('The system that it asks.'),
  vocabulary: z.string().describe('What it asks of it, for example set.'),
  clients: z.int().positive().describe('Clients, each with a connection of its own.'),
  intervalMs: z.number().positive().describe('Time between two operations, over all clients.'),
  deadlineMs: z.number().positive().describe('An operation is good if answered within this.'),
});

/** What results.json holds: the JSON Schema of docs/results.schema.json is made from this. */
export const resultsSchema = z
  .object({
    format: z.literal('blackstart-results').describe('Which format this is.'),
    version: z
      .literal(RESULTS_VERSION)
      .describe('Of the format. A later one of the same version may have fields beside these.'),
    run: z.string().describe('Run id, unique.'),
    scenario: z.string().describe('Name of the scenario.'),
    title: z.string().describe('The scenario in one sentence.'),
    seed: z.int().describe('What decided every choice of the run.'),
    startedAt: z.string().describe('Wall-clock time at which it began, ISO 8601, UTC.'),
    durationMs: z.number().nonnegative().describe('From then to the last event recorded.'),
    topology: z
      .object({
        name: z.string().describe('Name of the topology, for example galera.'),
        machines: z.array(z.string()).describe('Names of its machines.'),
      })
      .describe('What was started.'),
    workloads: z.array(workload).describe('Who asked what of which system.'),
    verdict: verdictKind.describe('The verdict of the run: README.md, Read a verdict.'),
    because: z.string().describe('Why, in one sentence.'),
    hint: z
      .string()
      .optional()
      .describe(
        'What to do, where the run was skipped or broke, or this host was too slow for it.',
      ),
    exitCode: z.int().describe('Exit code of the command line for that verdict.'),
    doubts: z
      .array(z.string())
      .describe('What keeps the run from being believed: with any of these, nothing passes.'),
    down: z
      .array(
        downSchema.extend({
          after: z
            .enum(['faults', 'restart'])
            .describe('What it did not come back from: the faults, or the final restart.'),
          untilMs: z.number().describe('When the run stopped waiting for it, since the run began.'),
        }),
      )
      .optional()
      .describe('Services that did not come back; absent if all did.'),
    summary: z.string().describe('What happened and what it cost, in one sentence for people.'),
    expectations: z.array(expectation).describe('Each that was held against each of its findings.'),
    notApplicable: z
      .array(
        expectation
          .pick({ measure: true, unit: true, atMost: true, because: true })
          .extend({ subject: found.subject }),
      )
      .optional()
      .describe(
        "Assertions that can't fail, and so are not among the expectations; absent if there are none.",
      ),
    measurements: z
      .array(
        z.discriminatedUnion('status', [
          known.extend(measured),
          censored.extend(measured),
          unknown.extend(measured),
        ]),
      )
      .describe('All that was measured, whether or not anything was expected of it.'),
    blows: z.array(blow).describe('The blows of the schedule, fallen or not.'),
    outages: z
      .array(outage)
      .optional()
      .describe('Every outage that ended, in phases; absent where there was none.'),
    settings: z
      .array(effectiveSchema)
      .optional()
      .describe('What systems told of their settings once they had formed; absent where none did.'),
    replay: z.string().describe('The command that does it again.'),
    versions: z
      .record(z.string(), z.string())
      .describe('Versions by name: this program, Node, the engine, the kernel, images.'),
  })
  .meta({ title: 'Blackstart results of one run' });

/** The contents of results.json. */
export type Results = z.infer<typeof resultsSchema>;

/** As it is published. Consumers must not stumble over fields that a later release adds. */
export const publishedResultsSchema = (): object => z.toJSONSchema(resultsSchema, { io: 'input' });
