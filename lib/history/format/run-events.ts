import { z } from 'zod';
import { stepResultSchema } from '../step-result.ts';
import { absent, machine, time } from './values.ts';

/** The settings that a running system reported, compared with its files. */
export const effectiveSchema = z.object({
  system: z.string().describe('Name of the system.'),
  asInFiles: z
    .int()
    .nonnegative()
    .optional()
    .describe(
      'How many of the reported settings are in effect with the value that the files have.',
    ),
  untold: z
    .string()
    .optional()
    .describe('Why the system did not report its settings, if it was queried.'),
  others: z
    .array(
      z.object({
        setting: z.string().describe('With its program and section, for example redis: hz.'),
        inFiles: z.string().optional().describe('The normalised value in the files.'),
        effective: z
          .string()
          .optional()
          .describe('The value in effect. Absent if the setting is ignored.'),
        byDefault: z
          .literal(true)
          .optional()
          .describe('No file has this setting, and inFiles is its known default.'),
      }),
    )
    .describe('Settings that are not in effect with the value that the files have.'),
});

/** A service that ran before the first fault, and did not come back. */
export const downSchema = z.object({
  machine,
  service: z.string().describe('Name of the service, for example mariadb.'),
  state: z
    .enum(['exited', 'silent', 'no-primary'])
    .describe(
      'exited: its process ended. silent: it is running but does not respond. no-primary: it responds but has lost its role, and no node is primary, or none in its own view.',
    ),
  exitCode: z.int().optional().describe('The exit code, if the process ended.'),
  refusal: z
    .string()
    .optional()
    .describe('With silent: the TLS, DNS or login error that its last status check got.'),
  isRefused: z
    .literal(true)
    .optional()
    .describe('With silent: it has rejected the login or the TLS handshake of that check.'),
  notRestarted: z
    .string()
    .optional()
    .describe('Why it was not started after its machine had lost power.'),
  leftDown: z.string().optional().describe('Why its supervisor did not restart it after its exit.'),
  afterLoad: z
    .literal(true)
    .optional()
    .describe('It went down after the load, and not in the final restart.'),
  crashLoop: z
    .literal(true)
    .optional()
    .describe('Set if it keeps exiting, and its restart policy starts it again each time.'),
  outside: z
    .string()
    .optional()
    .describe('Its own state, if it responds but has left its cluster.'),
  needsOperator: z
    .literal(true)
    .optional()
    .describe('Set if its settings show that it will not return to its cluster by itself.'),
  rejectedBy: z
    .string()
    .optional()
    .describe('Its system, if a file of its node was damaged. It may then stay down.'),
  sinceMs: z.number().describe('When it went down, in ms since the run began.'),
  lastLines: z.array(z.string()).describe('The last lines of its log.'),
});

/** A check of the cluster's health that does not pass. */
export const unhealthySchema = z.object({
  name: z.string().describe('machine/service or system/part, for example db/redundancy.'),
  problem: z.string().describe('What is wrong with it.'),
  code: z
    .enum(['refused', 'refused-token', 'failed', 'stalled'])
    .optional()
    .describe(
      'Set if a slow host cannot explain it. refused: it answers with an error. refused-token: it rejects a valid token. failed: a process or a unit has ended. stalled: all nodes answer, and none makes progress.',
    ),
  isUnseen: z
    .literal(true)
    .optional()
    .describe('Its health is unknown, because a node that accepts clients gives no status.'),
  fromStart: z
    .literal(true)
    .optional()
    .describe('It was not healthy before the first fault either, and must be at the end.'),
  lacks: z
    .array(z.string())
    .optional()
    .describe('The services that it needs, and that are down, as machine/service.'),
});

const confinementSchema = z.object({
  service: z.string().describe('As machine/service.'),
  profile: z.string(),
});

export type Confinement = z.infer<typeof confinementSchema>;

export const phase = z.object({
  t: time,
  type: z.literal('phase'),
  phase: z.enum(['form', 'steady', 'chaos', 'heal', 'settle', 'final']),
  settings: z
    .array(effectiveSchema)
    .optional()
    .describe('In the steady phase: the settings that the systems reported after they had formed.'),
  addresses: z
    .record(machine, z.string())
    .optional()
    .describe('In the steady phase: the address of each machine.'),
  ownAddresses: z
    .record(machine, z.array(z.string()))
    .optional()
    .describe(
      'In the steady phase: the addresses of each machine in the networks of a deployment.',
    ),
  setup: z
    .array(z.array(stepResultSchema))
    .optional()
    .describe('In the steady phase: the results of each setup step.'),
  notes: z
    .array(z.string())
    .optional()
    .describe(
      'In the steady phase: how the run differs from the real deployment, and what it cannot observe.',
    ),
  ambiguousLogin: z
    .string()
    .optional()
    .describe(
      'In the final phase, if the cluster did not recover: why the login of the applied revision may be the wrong one.',
    ),
  confined: z
    .array(confinementSchema)
    .optional()
    .describe('In the steady phase: the services that run under an AppArmor profile of the host.'),
  startedByOperator: z
    .array(z.string())
    .optional()
    .describe('In the final phase: the services of `operatorStarts` that Blackstart had to start.'),
  assumesWatchdog: z
    .literal(true)
    .optional()
    .describe('Set if `fencingGap` is about diskless SBD, which may also explain a split brain.'),
  fencingGap: z
    .string()
    .optional()
    .describe(
      'In the steady phase, and in the final one after `apply`: a fence device that cannot work in a run, and the remedy.',
    ),
  absent,
  hostSyncs: z
    .array(time)
    .optional()
    .describe('In the final phase: when a sync outside the machines has flushed their disks.'),
  down: z
    .array(downSchema)
    .optional()
    .describe('In the final phase: services that were down when the wait for recovery ended.'),
  unhealthy: z
    .array(unhealthySchema)
    .optional()
    .describe('In the final phase: the checks that do not pass at the end.'),
});

const percentOfOne = z.number().nonnegative();

const cpus = z.object({
  count: z.int().positive().describe('The number of CPUs of this host.'),
  busyPercent: percentOfOne.describe('CPU use of all processes on this host.'),
  harnessPercent: percentOfOne.describe('CPU use of Blackstart itself.'),
  servicesPercent: z
    .record(z.string(), percentOfOne)
    .describe(
      'CPU use of the services of this run, by machine/service. Services that used none are absent.',
    ),
});

export const harness = z.object({
  t: time,
  type: z.literal('harness'),
  loopDelayMaxMs: z.number().describe('Longest event-loop delay since the last such event.'),
  latenessMaxMs: z
    .number()
    .describe(
      'Longest delay between the due time and the start of an operation, since the last such event.',
    ),
  cpuStealPercent: z.number().nullable(),
  cpuPressurePercent: z.number().nullable().describe('/proc/pressure/cpu, some, avg10.'),
  computedMs: z
    .number()
    .nullish()
    .describe('CPU time of the measuring thread since the last such event.'),
  waitedMs: z
    .number()
    .nullish()
    .describe('How long that thread waited for a CPU. Null if the kernel does not report it.'),
  diskWaitMaxMs: z
    .number()
    .nullish()
    .describe(
      "Longest wait for a flush of this host's disk since the last such event. Null if the run stores no data on it.",
    ),
  processors: cpus
    .nullish()
    .describe(
      'CPU use since the last such event, in percent of one CPU. Null if the kernel does not report it.',
    ),
});

const nodesOff = z.object({
  workload: z.string(),
  sent: z.int().describe('The operations that were sent after the kill.'),
  succeeded: z.int(),
});

/** A start of a service after its exit. */
export const restartSchema = z.object({
  machine,
  service: z.string().describe('Name of the service, or of a container inside the machine.'),
  inner: z.literal(true).optional().describe('Set for a container inside the machine.'),
  exitCode: z.int().optional().describe('The exit code, if it is known.'),
  exitedMs: z.number().describe('When it exited, in ms since the run began.'),
  startedMs: z.number().describe('When it was started again.'),
});

export const end = z.object({
  t: time,
  type: z.literal('end'),
  outcome: z.enum(['complete', 'error', 'interrupted', 'skipped']),
  error: z
    .object({
      code: z.string(),
      message: z.string(),
      hint: z.string(),
      stack: z
        .string()
        .optional()
        .describe('The stack of an unexpected error and of its causes, with secrets masked.'),
    })
    .optional(),
  down: z
    .array(downSchema)
    .optional()
    .describe('Services that did not come back from the final restart of all services.'),
  watchedUntil: time
    .optional()
    .describe('If the cluster had recovered when the load ended: until when it was watched.'),
  restarts: z
    .array(restartSchema)
    .optional()
    .describe("For a user's deployment: every restart of a service, including those by faults."),
  nodesOff: z
    .array(nodesOff)
    .optional()
    .describe(
      "For a user's systems: what the load achieved after the final reads, with every node killed.",
    ),
});

export type CpuUse = z.infer<typeof cpus>;
export type EffectiveSettings = z.infer<typeof effectiveSchema>;
export type DownService = z.infer<typeof downSchema>;
export type Unhealthy = z.infer<typeof unhealthySchema>;
export type Restart = z.infer<typeof restartSchema>;
export type NodesOff = z.infer<typeof nodesOff>;
