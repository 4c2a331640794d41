import { z } from 'zod';
import type { Topology } from '../model/topology.ts';
import type { Workload } from '../model/workload.ts';
import type { Blocker } from './failover-blocker.ts';
import type { Loss } from './loss.ts';
import type { ConfigTexts, ParsedConfig } from './parsed-setting.ts';
import type { Prediction } from './prediction.ts';

/**
 * The phases of an outage, in order. They are shown as detection, election, failover, first success
 * and full recovery.
 */
export const OUTAGE_PHASES = ['noticed', 'decided', 'moved', 'served', 'clients back'] as const;

export type OutagePhase = (typeof OUTAGE_PHASES)[number];

/**
 * The phases whose end a service logs. The ends of the others are seen in the responses to clients.
 */
export const LOGGED_PHASES = ['noticed', 'decided', 'moved'] as const;

/**
 * One recovery path of a product, and the log lines that end its phases. A product may have several
 * in parallel.
 */
export interface RecoveryPath extends Partial<Record<(typeof LOGGED_PHASES)[number], RegExp>> {
  /** The display name: `the address`. */
  readonly name: string;
  /** The systems whose clients wait for it. */
  readonly holdsUp: readonly string[];
}

/** A setting that determines parts of predictions. */
export interface TimerSetting {
  /** Matches the `knob` of those parts. */
  readonly owns: RegExp;
  /** Identifies the setting: `FileKind.program`, and the name and section of a `ParsedSetting`. */
  readonly program: string;
  readonly name: string;
  readonly section?: RegExp;
  /** Replaces the program's parser, if that merges several lines into one setting. */
  readonly read?: (texts: ConfigTexts) => ParsedConfig;
  /** The name of its recovery path, if the product has several. */
  readonly way?: string;
  readonly advice?: TimerAdvice;
}

/** How a setting can shorten a recovery. No advice may risk acknowledged writes. */
export interface TimerAdvice {
  /**
   * Values in the file's syntax, the most cautious first. For a value of several words, only the
   * last word.
   */
  readonly values: readonly string[];
  /** The downside, in a sentence. */
  readonly risk: string;
  readonly source: string;
  /** A line that sets it, for files that leave it at its default. */
  readonly line?: (value: string) => string;
  /** Adds the setting, if it cannot be appended to the end of a file. */
  readonly add?: (texts: ConfigTexts, value: string) => ConfigTexts;
}

/** How a product recovers. */
export interface Recovery {
  readonly ways: readonly RecoveryPath[];
  readonly timers: readonly TimerSetting[];
  readonly blockers?: readonly Blocker[];
  /** The prediction for a product whose downtime depends on its clients and not on its files. */
  readonly ofClients?: (
    loss: Loss,
    topology: Topology,
    workload: Workload,
  ) => Prediction | undefined;
}

/** Marks a log line as the end of a recovery phase. */
export const phaseMarkerSchema = z.object({
  ends: z.enum(LOGGED_PHASES).describe('The phase of an outage that such a line ends.'),
  way: z.string().describe('The recovery path. A product may have several in parallel.'),
  holdsUp: z.array(z.string()).describe('The systems whose clients wait for this recovery.'),
});

export type PhaseMarker = z.infer<typeof phaseMarkerSchema>;

/** The phases of these recovery paths that a log line ends. */
export const phaseMarkersIn = (line: string, ways: readonly RecoveryPath[]): PhaseMarker[] =>
  ways.flatMap(({ name, holdsUp, ...ends }) =>
    LOGGED_PHASES.filter((phase) => ends[phase]?.test(line)).map((phase) => ({
      ...{ ends: phase, way: name },
      holdsUp: [...holdsUp],
    })),
  );

const extent = {
  minMs: z.number().nullable().describe('The minimum. Null means infinite.'),
  maxMs: z.number().nullable().describe('The maximum. Null if there is none.'),
};

export const predictedPartSchema = z.object({
  phase: z
    .enum(['noticed', 'decided', 'clients back'])
    .describe(
      'noticed is detection. decided is election, including failover (moved). clients back is full recovery, including the first success (served).',
    ),
  knob: z.string().describe('The setting or mechanism that determines this time.'),
  ...extent,
  settings: z
    .array(
      z.object({
        name: z.string().describe('The canonical name.'),
        value: z.string().describe('The normalised value.'),
        file: z.string().describe('The deployed file name, prefixed with the name of its system.'),
        line: z.int().positive().describe('From 1.'),
      }),
    )
    .describe('Where the configuration of the run sets it. Empty for defaults and fixed values.'),
});

/** The downtime of one workload after one fault, as predicted from the configuration of a run. */
export const predictedSchema = z.object({
  blow: z.int().nonnegative().describe('Position in the schedule, from 0.'),
  workload: z.string().describe('Name of the workload.'),
  way: z
    .string()
    .optional()
    .describe('The recovery path that can take longest. The parts belong to it.'),
  ...extent,
  parts: z.array(predictedPartSchema).describe('The parts that add up to it.'),
});

export type Predicted = z.infer<typeof predictedSchema>;
export type RecordedPredictionPart = z.infer<typeof predictedPartSchema>;

/** Converts infinite times to null, because JSON has no Infinity. */
export const extentOf = ({
  minMs,
  maxMs,
}: Omit<Prediction, 'parts'>): Pick<Predicted, 'minMs' | 'maxMs'> => ({
  minMs: Number.isFinite(minMs) ? minMs : null,
  maxMs: Number.isFinite(maxMs) ? maxMs : null,
});
