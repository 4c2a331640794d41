import { z } from 'zod';
import type { Reading, Texts } from './found-setting.ts';
import type { Loss } from './loss.ts';
import type { Obstacle } from './obstacle.ts';
import type { Prediction } from './prediction.ts';
import type { Topology } from './topology.ts';
import type { Workload } from './workload.ts';

/** The phases of an outage, in their order. */
export const OUTAGE_PHASES = ['noticed', 'decided', 'moved', 'served', 'clients back'] as const;

export type OutagePhase = (typeof OUTAGE_PHASES)[number];

/** Those whose end a service logs. The others end with what clients are answered. */
export const LOGGED_PHASES = ['noticed', 'decided', 'moved'] as const;

/** One way in which a product recovers, and the log lines that end its phases. It may have several, side by side. */
export interface RecoveryWay extends Partial<Record<(typeof LOGGED_PHASES)[number], RegExp>> {
  /** For people: `the address`. */
  readonly name: string;
  /** The systems whose clients wait for it. */
  readonly holdsUp: readonly string[];
}

/** A setting that owns parts of predictions. */
export interface Timer {
  /** The knobs of those parts. */
  readonly owns: RegExp;
  /** As its file is read: `FileKind.program`, and name and section of a `FoundSetting`. */
  readonly program: string;
  readonly name: string;
  readonly section?: RegExp;
  /** In place of its program's reader, where that makes one setting of several lines. */
  readonly read?: (texts: Texts) => Reading;
  /** The name of the way that it belongs to, of a product with several. */
  readonly way?: string;
  readonly advice?: TimerAdvice;
}

/** How a setting makes a recovery shorter. None may give up anything that was acknowledged. */
export interface TimerAdvice {
  /** As one writes them, the most cautious first. Of a value of several words, the last one. */
  readonly values: readonly string[];
  /** What it costs, in a sentence. */
  readonly risk: string;
  readonly source: string;
  /** A line that sets it, for files that leave it at its default. */
  readonly line?: (value: string) => string;
  /** The same where it can't stand at the end of a file. */
  readonly add?: (texts: Texts, value: string) => Texts;
}

/** What a product knows of its own recoveries. */
export interface Recovery {
  readonly ways: readonly RecoveryWay[];
  readonly timers: readonly Timer[];
  readonly obstacles?: readonly Obstacle[];
  /** Of a product whose clients decide how long a loss takes, and no file. */
  readonly ofClients?: (
    loss: Loss,
    topology: Topology,
    workload: Workload,
  ) => Prediction | undefined;
}

/** What a log line tells of a recovery. */
export const signSchema = z.object({
  ends: z.enum(LOGGED_PHASES).describe('The phase of an outage that such a line ends.'),
  way: z.string().describe('Of which recovery: a product may have several, side by side.'),
  holdsUp: z.array(z.string()).describe('The systems whose clients wait for that.'),
});

export type Sign = z.infer<typeof signSchema>;

/** What a line is a sign of, among these ways. */
export const signsIn = (line: string, ways: readonly RecoveryWay[]): Sign[] =>
  ways.flatMap(({ name, holdsUp, ...ends }) =>
    LOGGED_PHASES.filter((phase) => ends[phase]?.test(line)).map((phase) => ({
      ...{ ends: phase, way: name },
      holdsUp: [...holdsUp],
    })),
  );

const extent = {
  minMs: z.number().nullable().describe('At least so long; null for ever.'),
  maxMs: z.number().nullable().describe('At most so long; null where nothing bounds it.'),
};

export const foretoldPartSchema = z.object({
  phase: z
    .enum(['noticed', 'decided', 'clients back'])
    .describe('decided includes moved, and clients back includes served.'),
  knob: z.string().describe('What takes that time.'),
  ...extent,
  settings: z
    .array(
      z.object({
        name: z.string().describe('As its product knows it.'),
        value: z.string().describe('In one spelling.'),
        file: z.string().describe('As machines have it, below the name of its system.'),
        line: z.int().positive().describe('From 1.'),
      }),
    )
    .describe('Where the files of the run say it; empty for defaults, and for what is fixed.'),
});

/** What the files of a run let expect of one workload after one blow. */
export const foretoldSchema = z.object({
  blow: z.int().nonnegative().describe('Position in the schedule, from 0.'),
  workload: z.string().describe('Name of the workload.'),
  way: z
    .string()
    .optional()
    .describe('The recovery that can take longest, and whose parts these are.'),
  ...extent,
  parts: z.array(foretoldPartSchema).describe('What it is the sum of.'),
});

export type Foretold = z.infer<typeof foretoldSchema>;
export type ForetoldPart = z.infer<typeof foretoldPartSchema>;

/** JSON has no number for what has no end. */
export const extentOf = ({
  minMs,
  maxMs,
}: Omit<Prediction, 'parts'>): Pick<Foretold, 'minMs' | 'maxMs'> => ({
  minMs: Number.isFinite(minMs) ? minMs : null,
  maxMs: Number.isFinite(maxMs) ? maxMs : null,
});
