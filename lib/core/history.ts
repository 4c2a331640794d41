import { z } from 'zod';
import type { OperationRecord } from './operation-columns.ts';
import { foretoldSchema, signSchema } from './recovery.ts';

/** The version of the history format; a reader refuses a version it does not know. */
export const HISTORY_VERSION = 1;

const time = z.number().describe('Milliseconds since the run began, on CLOCK_MONOTONIC.');
const machine = z.string().describe('Machine name, for example galera-1.');
const fact = z.union([z.string(), z.number(), z.boolean(), z.null()]);
/** What a person may want to know of something, by its name. */
export const facts = z.record(z.string(), fact);

const json = z.json();

const error = z.object({
  code: z
    .string()
    .describe("The driver's or the product's own code, for example ER_LOCK_DEADLOCK."),
  message: z.string(),
});

const workload = z.object({
  name: z.string(),
  system: z.string(),
  vocabulary: z.string(),
  settings: facts.optional().describe('What else its vocabulary must know, for example a total.'),
  machines: z
    .array(machine)
    .optional()
    .describe('Those of its system, each of which must be read in the end; absent for all.'),
  lanes: z.int().positive(),
  intervalMs: z.number().positive().describe('Probe interval d over all lanes.'),
  deadlineMs: z
    .number()
    .positive()
    .describe('A probe is good if it is ok within this of its due time.'),
});

/** How often an expectation may be violated. */
export const rateSchema = z.object({
  percent: z.number().min(0.001).lt(100).describe('Of all trials, in the long run.'),
  confidence: z.number().min(0.5).lt(1).describe('With which the trials must show that.'),
});

/** Data and no code, so that a stored history can be judged without its scenario. */
export const expectationSchema = z.object({
  measure: z.string().describe('Name of a measure, for example rto.all.'),
  atMost: z.number(),
  blow: z
    .int()
    .nonnegative()
    .optional()
    .describe('Position in the schedule, from 0, of the only blow that it is about.'),
  workload: z.string().optional().describe('The only workload that it is about.'),
  system: z.string().optional().describe('The only system that it is about.'),
  rate: rateSchema
    .optional()
    .describe('Where it may be violated now and then: no single run decides it.'),
});

const scheduled = z.object({
  atMs: z.number().optional().describe('After the begin of the chaos phase.'),
  recoveredWithinMs: z
    .number()
    .optional()
    .describe('In its place: when all before it are healed and all is well, within this time.'),
  jitterMs: z.number(),
  tick: z
    .object({ of: z.string(), afterMs: z.number() })
    .optional()
    .describe('Then it waits for a tick of this timer, and so much longer.'),
  fault: z.string(),
  settings: facts,
  lastsMs: z.number(),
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
  startedAt: z.string().describe('Wall-clock time at t = 0, ISO 8601; for people.'),
  topology: z.object({ name: z.string(), settings: facts, machines: z.array(machine) }),
  workloads: z.array(workload),
  schedule: z.array(scheduled),
  stabilityMs: z.number().positive().describe('Stability window W.'),
  observeEveryMs: z.number().positive().describe('From one look at a machine to the next.'),
  expect: z.array(expectationSchema),
  notApplicable: z
    .array(z.object({ workload: z.string(), measure: z.string(), because: z.string() }))
    .optional()
    .describe("Measures that can't find anything in the way a system stores a workload's data."),
  replay: z.string().describe('The command that does it again.'),
  versions: z.record(z.string(), z.string()),
  configuration: z
    .record(z.string(), z.array(z.string()))
    .optional()
    .describe(
      'By system the lines of its files, each after the name of its file; no comments, no secrets.',
    ),
  foretold: z
    .array(foretoldSchema)
    .optional()
    .describe('Recovery times that follow from those files, where a formula is known.'),
});

/** What a system told of its settings. */
export const effectiveSchema = z.object({
  system: z.string().describe('Name of the system.'),
  asInFiles: z
    .int()
    .nonnegative()
    .optional()
    .describe('How many settings of its files are in effect as they stand there, of those told.'),
  untold: z.string().optional().describe('Why it does not tell its settings, where it was asked.'),
  others: z
    .array(
      z.object({
        setting: z.string().describe('With its program and section, for example redis: hz.'),
        inFiles: z.string().optional().describe('Its value there, in one spelling.'),
        effective: z.string().optional().describe('Its value; absent where it is passed over.'),
        byDefault: z
          .literal(true)
          .optional()
          .describe(
            'No file says it: what stands as its value there is the default as it is known.',
          ),
      }),
    )
    .describe('Settings of its files that are not in effect as they stand there.'),
});

/** A service that ran before the first fault, and did not come back. */
export const downSchema = z.object({
  machine,
  service: z.string().describe('Name of the service, for example mariadb.'),
  state: z
    .enum(['exited', 'silent', 'no-primary'])
    .describe(
      'exited: its process ended. silent: it runs and does not answer. no-primary: it answers, has lost its role, and no node is primary.',
    ),
  exitCode: z.int().optional().describe('Of a process that ended.'),
  sinceMs: z.number().describe('Since when it is down, in ms since the run began.'),
  lastLines: z.array(z.string()).describe('The last lines of its log.'),
});

const phase = z.object({
  t: time,
  type: z.literal('phase'),
  phase: z.enum(['form', 'steady', 'chaos', 'heal', 'settle', 'final']),
  settings: z
    .array(effectiveSchema)
    .optional()
    .describe('With steady: what systems told of their settings when they had formed.'),
  down: z
    .array(downSchema)
    .optional()
    .describe('With final: services that were down when the wait for recovery ended.'),
});

const invoke = z.object({
  t: time,
  type: z.literal('invoke'),
  workload: z.string(),
  id: z.int().describe('Operation id, unique within the workload.'),
  lane: z.int(),
  due: time.describe('When the operation was due; latency counts from here.'),
  f: z.string().describe('Verb of the vocabulary, for example add.'),
  value: json.describe('Its argument, as the vocabulary defines it; a number for add.'),
});

const completion = z.object({
  t: time,
  type: z.enum(['ok', 'fail', 'info']).describe('fail: certainly did not happen; info: may have.'),
  workload: z.string(),
  id: z.int(),
  machine: machine.optional().describe('Who answered.'),
  value: json.optional().describe('What was answered, where the vocabulary has answers: a read.'),
  error: error.optional(),
});

const proof = z.object({
  claim: z.string(),
  vantage: z.string().describe('From where it was observed; never the injector itself.'),
  observed: z.string(),
  holds: z.boolean(),
  tooSlow: z
    .literal(true)
    .optional()
    .describe(
      'The harm was seen. It is not proven only because something was slower than it may be.',
    ),
  alreadyDown: z
    .literal(true)
    .optional()
    .describe('It does not hold only because its service was down before the fault.'),
});

const step = z
  .int()
  .nonnegative()
  .optional()
  .describe(
    'Which of the machines that are met one after another, from 0; absent for all at once.',
  );

const blow = z.object({
  t: time,
  type: z.literal('blow'),
  index: z.int().describe('Position in the schedule, from 0.'),
  step,
  fault: z.string(),
  settings: facts,
  target: z.string().describe('The target as the scenario names it.'),
  machines: z.array(machine).describe('What it resolved to when the blow fell.'),
  services: z
    .array(z.string())
    .optional()
    .describe('What was aimed at on them, as machine/service; absent for all of them.'),
  note: z
    .string()
    .optional()
    .describe('Present if the target names a service, but the fault affects the whole machine.'),
});

const ordered = z.object({
  t: time,
  type: z.literal('ordered'),
  index: z.int().describe('Position in the schedule, from 0: after those of the header.'),
  blow: scheduled.describe('A blow that was ordered while the run went on.'),
  words: json.optional().describe('Fault and target as files of scenarios have them.'),
  expect: z.array(expectationSchema).optional().describe('Assertions about this fault alone.'),
});

const load = z.object({
  t: time,
  type: z.literal('load'),
  workload: z.string(),
  stage: z.enum(['begins', 'ends']).describe('Ordered while the run went on.'),
  facts: workload.optional().describe('Of one that the header does not name.'),
  words: json.optional().describe('The workload as files of scenarios have it.'),
});

const injected = z.object({
  t: time.describe('The instant of the harm: f in the measures.'),
  type: z.literal('injected'),
  index: z.int(),
  step,
  uncertaintyMs: z.number().nonnegative().describe('The harm fell within this much of t.'),
  orderedAt: time
    .exactOptional()
    .describe('When the harm was ordered, where clients may have met it before t.'),
  sinceTick: z
    .object({ ms: z.number(), resolutionMs: z.number() })
    .exactOptional()
    .describe('Of a blow that waited for a timer: from the last tick that was seen to t.'),
  proofs: z.array(proof),
});

const healed = z.object({
  t: time,
  type: z.literal('healed'),
  index: z.int(),
  step,
  proofs: z.array(proof),
});

const fence = z.object({
  t: time.describe('When the switch took the power away, or gave it back.'),
  type: z.literal('fence'),
  power: z.enum(['off', 'on']),
  machine,
  by: machine.describe('Who ordered it. It is no blow: the cluster did it, to recover from one.'),
  orderedAt: time,
  uncertaintyMs: z.number().nonnegative(),
  proofs: z.array(proof),
});

const observation = z.object({
  t: time,
  type: z.literal('observation'),
  system: z.string(),
  machine,
  reachable: z.boolean(),
  role: z
    .string()
    .describe(
      'primary, replica, or none: what the machine itself claims; unknown: nobody can tell.',
    ),
  members: z.array(machine).describe('In whose name it claims that role, itself included.'),
  answers: z
    .boolean()
    .nullish()
    .describe(
      'Whether it answers who asks it by name through another system, as a message broker; null where nobody could tell.',
    ),
  holds: z
    .array(z.string())
    .optional()
    .describe('What it has of things that only one machine may have: an address, a shared disk.'),
  state: facts.describe("The product's own words."),
});

const redundancy = z.object({
  t: time,
  type: z.literal('redundancy'),
  system: z.string(),
  full: z.boolean(),
  detail: z.string(),
});

const steadiness = z.object({
  t: time,
  type: z.literal('steadiness'),
  index: z
    .int()
    .nonnegative()
    .optional()
    .describe('Position in the schedule of the blow that waited for it; absent at first.'),
  steady: z.boolean(),
  detail: z.string(),
});

const log = z.object({
  t: time,
  type: z.literal('log'),
  machine,
  service: z.string(),
  line: z.string(),
  signs: z.array(signSchema).optional().describe('What it tells of a recovery, if anything.'),
});

const percentOfOne = z.number().nonnegative();

const processors = z.object({
  count: z.int().positive().describe('How many this host has.'),
  busyPercent: percentOfOne.describe('What everybody on this host took together.'),
  harnessPercent: percentOfOne.describe('What Blackstart itself took.'),
  servicesPercent: z
    .record(z.string(), percentOfOne)
    .describe('What services of this run took, by machine/service; absent for none.'),
});

const harness = z.object({
  t: time,
  type: z.literal('harness'),
  loopDelayMaxMs: z.number().describe('Longest event-loop delay since the last such event.'),
  latenessMaxMs: z.number().describe('Latest start of an operation after its due time, likewise.'),
  cpuStealPercent: z.number().nullable(),
  cpuPressurePercent: z.number().nullable().describe('/proc/pressure/cpu, some, avg10.'),
  computedMs: z
    .number()
    .nullish()
    .describe('For how long the thread that measures had a processor since the last such event.'),
  waitedMs: z
    .number()
    .nullish()
    .describe('For how long it was ready and had none; null where the kernel does not tell.'),
  diskWaitMaxMs: z
    .number()
    .nullish()
    .describe(
      "Longest wait for a flush of this host's disk since the last such event; null where no data of the run lie on it.",
    ),
  processors: processors
    .nullish()
    .describe(
      'Who took the processors since the last such event, in percent of one; null where the kernel does not tell.',
    ),
});

const finalRead = z.object({
  t: time,
  type: z.literal('final-read'),
  workload: z.string(),
  machine,
  pass: z.enum(['live', 'restarted']).describe('Before or after every service was restarted once.'),
  elements: z
    .array(json)
    .optional()
    .describe('What was there: numbers in a set, a bank and a queue; [name, version] of objects.'),
  error: error.optional(),
});

const end = z.object({
  t: time,
  type: z.literal('end'),
  outcome: z.enum(['complete', 'error', 'interrupted', 'skipped']),
  error: z.object({ code: z.string(), message: z.string(), hint: z.string() }).optional(),
  down: z
    .array(downSchema)
    .optional()
    .describe('Services that did not come back from the final restart of all services.'),
});

export const eventSchema = z.discriminatedUnion('type', [
  phase,
  invoke,
  completion,
  blow,
  ordered,
  load,
  injected,
  healed,
  fence,
  observation,
  redundancy,
  steadiness,
  log,
  harness,
  finalRead,
  end,
]);

/** A line of a history file: the header first, then events in the order they were recorded. */
export const lineSchema = z.union([headerSchema, eventSchema]).meta({
  title: 'Blackstart history, one line',
  description:
    'A history is JSON Lines: one header, then events, append-only. A file without an `end` event was cut off.',
});

export type Fact = z.infer<typeof fact>;
export type Json = z.infer<typeof json>;
export type Header = z.infer<typeof headerSchema>;
export type HistoryEvent = z.infer<typeof eventSchema>;
export type EventOf<Type extends HistoryEvent['type']> = Extract<HistoryEvent, { type: Type }>;
export type Completion = z.infer<typeof completion>;
export type ProcessorUse = z.infer<typeof processors>;
export type EffectiveSettings = z.infer<typeof effectiveSchema>;
export type DownService = z.infer<typeof downSchema>;
export type Phase = EventOf<'phase'>['phase'];
export type Proof = z.infer<typeof proof>;
export type OperationError = z.infer<typeof error>;
export type WorkloadFacts = z.infer<typeof workload>;
export type Rate = z.infer<typeof rateSchema>;
export type Expectation = z.infer<typeof expectationSchema>;

/** What is no operation: few, beside those. */
export type OtherType = Exclude<HistoryEvent['type'], 'invoke' | Completion['type']>;

/** An event and its position in the history. */
export interface Recorded<Event extends HistoryEvent> {
  readonly event: Event;
  readonly position: number;
}

/** Events in the order in which they were recorded; positions count them from 0. */
export interface Events extends Iterable<HistoryEvent> {
  readonly length: number;
  /** Time of the latest event; 0 where there is none. */
  readonly endMs: number;
  at(position: number): HistoryEvent | undefined;
  /** Those of one type. */
  of<Type extends OtherType>(type: Type): readonly EventOf<Type>[];
  /** Those of one type, with their positions. */
  recorded<Type extends OtherType>(type: Type): readonly Recorded<EventOf<Type>>[];
  /** The operations of a workload in the order in which they began. */
  operations(workload: string): Iterable<OperationRecord>;
  /** How an operation began. */
  invocation(workload: string, id: number): EventOf<'invoke'> | undefined;
}

/** Everything a measure may look at. Positions in `events` are the evidence it points to. */
export interface History {
  readonly header: Header;
  readonly events: Events;
  /** What is wrong with the file, in words; undefined for one that was read whole. */
  readonly damage?: string;
}

/** Takes events as they happen; the run's side of a history. */
export interface Recorder {
  record(event: HistoryEvent): void;
}
