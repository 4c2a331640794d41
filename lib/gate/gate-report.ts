import type { FoundCaveat } from '../configuration/caveats.ts';
import type { Difference } from '../configuration/difference.ts';
import type { ChangedSetting } from '../configuration/settings-in.ts';
import type { Translation } from '../configuration/translate.ts';
import type { Change } from './changes.ts';
import type { DurabilityChange } from './durability-changes.ts';
import type { GatePlan } from './plan/plan.ts';
import type { BlowOf, PredictedTime } from './predicted-times.ts';
import type { GateResult } from './run/run-gate.ts';
import type { GateTrial } from './run/trial.ts';
import type { Surprise } from './surprises.ts';
import type { SyntaxCheck } from './syntax/syntax-check.ts';
import type { GateJudgement } from './verdict/gate-judgement.ts';

/** What a gate is about to do, and what the files alone say: known before anything is started. */
export interface GateOutlook {
  /** Of this gate, as of a run. */
  readonly id: string;
  /** ISO 8601, for people. */
  readonly startedAt: string;
  /** What it was given, as a person would name it. */
  readonly baseline: string;
  readonly candidate: string;
  readonly plan: GatePlan;
  /** Undefined without one. */
  readonly budgetMs: number | undefined;
  /** Each difference once, however many scenarios have it. */
  readonly changes: readonly Change[];
  /** The same, as the products read it. */
  readonly settings: readonly ChangedSetting[];
  /** Every difference between the user's files, and how it is judged. */
  readonly differences: readonly Difference[];
  /** What the products' own checkers say of the files that differ. Absent if they were not asked. */
  readonly syntax?: readonly SyntaxCheck[];
  /** What products make of the candidate's files otherwise than their author would think; not what the baseline's have too. */
  readonly caveats: readonly FoundCaveat[];
  /** What of the candidate's files belongs to a site, and what the machines of a run are told instead. */
  readonly translations: readonly Translation[];
  /** Files that no system here reads, whether or not they differ. */
  readonly notRead: readonly string[];
  /** Files of the baseline's folder that the candidate has not, and that stay in force. */
  readonly kept: readonly string[];
  /** Those that are gone, as the candidate has the file with which their product begins. */
  readonly gone: readonly string[];
  readonly predictions: readonly PredictedTime[];
  /** Recovery times of which the files tell nothing, whatever differs in them. */
  readonly notForetold: readonly BlowOf[];
  readonly durability: readonly DurabilityChange[];
  /** Scenarios that the gate has made itself, each with what happens in it. */
  readonly added?: readonly string[];
  /** The command that does it again. */
  readonly again: string;
}

/** All that a reporter gets. */
export interface GateReport extends GateOutlook {
  readonly trials: readonly GateTrial[];
  readonly setAside: GateResult['setAside'];
  readonly judgement: GateJudgement;
  readonly endedBy: GateResult['endedBy'];
  /** From the first run to the verdict. */
  readonly durationMs: number;
  readonly surprises: readonly Surprise[];
}
