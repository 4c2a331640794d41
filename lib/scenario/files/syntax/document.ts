import { z } from 'zod';
import { topologies } from '../../../clusters/built-in/index.ts';
import { duration, parseDuration } from '../../../core/schema/duration.ts';
import { faults, steps } from '../../../faults/index.ts';
import { eventFields, hasOneKind } from '../../../model/scenario/node-event.ts';
import { repeatSchema } from '../../../model/scenario/schedule.ts';
import { isUntargeted } from '../../../model/scenario/step.ts';
import { workloads } from '../../../workloads/index.ts';
import { assertionSchema } from './assertion.ts';
import { namedSchema } from './named.ts';
import { targetSchema } from './target.ts';
import { waiverSchema } from './waiver.ts';

export const AFTER_RECOVERY = 'after recovery';

export const AFTER_PREVIOUS = 'after previous';

export const WITH_PREVIOUS = 'with previous';

const DELAYED = /^(?:((?:\d+(?:\.\d+)? ?(?:ms|s|min|m|h) ?)+) )?after previous$/;

/** The delay of `after previous` or `5s after previous`, in ms. Undefined for any other `at`. */
export function delayOf(at: string | number): number | undefined {
  const found = DELAYED.exec(String(at));
  return found === null ? undefined : parseDuration(found[1] ?? 0);
}

const stepSchema = namedSchema(
  'step',
  steps.map(({ recipe }) => recipe),
);

const positive = duration.refine((ms) => ms > 0, { error: 'expected more than 0' });

export const scheduleEntrySchema = z
  .strictObject({
    at: z
      .union(
        [
          z.literal([AFTER_RECOVERY, WITH_PREVIOUS]),
          duration,
          z.string().regex(DELAYED, { abort: true }),
        ],
        {
          error: `expected a duration such as '10s', '${AFTER_RECOVERY}', '${WITH_PREVIOUS}' or '${AFTER_PREVIOUS}'`,
        },
      )
      .describe(
        "When it begins: a time after the start of the chaos phase; 'after recovery', which waits until all earlier faults are healed and the cluster is healthy; 'with previous', which waits until the entry before it begins; or 'after previous' or '5s after previous', which wait until the entry before it has ended.",
      ),
    withinMs: positive
      .optional()
      .describe(
        "With 'after recovery': the fault is skipped if recovery takes longer than this. Default: 60s.",
      ),
    jitterMs: duration
      .optional()
      .describe(
        'A random delay of up to this much is added, chosen by the seed. Default: 500ms, or 0 for an entry that waits for the previous one or for an event.',
      ),
    tick: z
      .strictObject({
        of: z.string().describe('A timer whose ticks can be observed; see docs/guides/sweep.md.'),
        afterMs: duration.describe('The fault is injected this long after a tick.'),
      })
      .optional()
      .describe('Once the fault is due, it waits for this point in a timer’s period.'),
    event: z
      .strictObject({
        ...eventFields,
        on: targetSchema
          .exactOptional()
          .describe(
            'The machines and the service on which the event counts. They are chosen when the entry is due. Default: all.',
          ),
        withinMs: positive
          .exactOptional()
          .describe(
            'If the event does not come in this time, the fault is skipped and the run cannot pass. Default: 60s.',
          ),
        afterMs: duration
          .exactOptional()
          .describe('The fault is injected this long after the event. Default: 0.'),
      })
      .check(hasOneKind)
      .optional()
      .describe(
        'Once the entry is due, it waits for the next such event. The target `event` is its node.',
      ),
    fault: namedSchema(
      'fault',
      // An upgrade is judged like a fault, so it may be written as one.
      [...faults, ...steps.filter(({ kind }) => kind === 'upgrade')].map(({ recipe }) => recipe),
    )
      .optional()
      .describe('The fault to inject.'),
    until: z
      .enum(['served', 'written'])
      .optional()
      .describe(
        'Heals the fault as soon as clients have noticed it and are served again, or as soon as the next write step has ended. Its duration is then the limit.',
      ),
    repeat: repeatSchema
      .optional()
      .describe('Injects the fault several times into the same machines, as with a flapping link.'),
    step: stepSchema.optional().describe('Instead of a fault: the step to perform.'),
    target: targetSchema
      .optional()
      .describe(
        'The machines to target. They are chosen when the fault is injected. The steps load and write need none.',
      ),
  })
  .refine(({ fault, step }) => (fault === undefined) !== (step === undefined), {
    error: ({ input }) =>
      `expected either a fault or a step, found ${'fault' in Object(input) ? 'both' : 'neither'}`,
  })
  .refine(
    ({ target, step = '' }) =>
      target !== undefined ||
      (typeof step === 'string' ? [step] : Object.keys(step)).some(isUntargeted),
    { path: ['target'], error: 'expected a target, such as all or { role: primary }' },
  )
  .refine(({ until, step }) => until === undefined || step === undefined, {
    path: ['until'],
    error: 'expected it only with a fault, because a step lasts until it is done',
  })
  .refine(({ at, withinMs }) => withinMs === undefined || at === AFTER_RECOVERY, {
    path: ['withinMs'],
    error: `expected it only with 'at: ${AFTER_RECOVERY}'`,
  });

const schemaWith = (known: typeof topologies) =>
  z.strictObject({
    $schema: z.string().optional().describe('Where editors find the schema of this file.'),
    name: z
      .string()
      .regex(/^[a-z][a-z0-9-]*$/, "expected lower-case letters, digits and '-'")
      .describe('The name of the scenario in reports.'),
    title: z.string().min(1).describe('One sentence that describes what happens.'),
    topology: namedSchema('topology', known).describe('The cluster to start.'),
    workloads: z
      .array(namedSchema('workload', workloads))
      .min(1)
      .describe('The load. It runs during the whole scenario, unless a step changes it.'),
    setup: z
      .array(z.strictObject({ step: stepSchema, target: targetSchema }))
      .optional()
      .describe('Steps that run in turn, after the cluster has formed and before the load starts.'),
    schedule: z
      .array(scheduleEntrySchema)
      .describe('The faults to inject, and the steps to perform.'),
    expect: z.array(assertionSchema).describe('The assertions that must hold.'),
    waivers: z
      .array(waiverSchema)
      .optional()
      .describe(
        'The violated obligations and assertions that you accept; see docs/reference/verdicts.md.',
      ),
    mayStayUnhealthy: z
      .array(z.string().min(1))
      .optional()
      .describe(
        'What need not be as healthy at the end as before the first fault: a name from the verdict, such as db/redundancy or web1/exporter, or one of its two parts.',
      ),
    timing: z
      .strictObject({
        steadyMs: positive
          .optional()
          .describe(
            'How long requests must succeed without interruption before the first fault. Default: 3s.',
          ),
        steadyWithinMs: positive
          .optional()
          .describe(
            'The cluster must be steady within this time, or the verdict is unknown. Default: 30s.',
          ),
        stabilityMs: positive
          .optional()
          .describe(
            'A service counts as recovered once it stays healthy for this long. Default: 3s.',
          ),
        recoverWithinMs: positive
          .optional()
          .describe(
            'How long to wait for recovery after the last fault is healed. One that makes progress gets three times as long. Default: 60s, or past the longest limit on a recovery time.',
          ),
        watchMs: positive
          .optional()
          .describe(
            'How long the load goes on after the recovery. A service that exits must then stay up for as long. Default: not at all.',
          ),
        observeEveryMs: positive
          .optional()
          .describe('The interval at which each machine’s status is polled. Default: 100ms.'),
      })
      .optional()
      .describe('How long the phases take.'),
  });

type DocumentSchema = ReturnType<typeof schemaWith>;

const made = new WeakMap<typeof topologies, DocumentSchema>();

/**
 * The schema of a scenario file in YAML or JSON, for the currently known topologies.
 * docs/scenario.schema.json is generated from it.
 */
export function documentSchema(): DocumentSchema {
  return made.getOrInsertComputed(topologies, () => schemaWith(topologies));
}

/** A scenario as written in a file. */
export type WrittenDocument = z.input<DocumentSchema>;

/** A scenario as parsed: durations in ms, folders as absolute paths. */
export type ScenarioDocument = z.output<DocumentSchema>;

export type ScheduleEntry = ScenarioDocument['schedule'][number];

export type SetupEntry = NonNullable<ScenarioDocument['setup']>[number];
