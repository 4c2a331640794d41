import type { Arm } from '../diff/arms.ts';
import type { GatePreview } from '../report/report.ts';
import type { RunTrial } from '../run/trial-control.ts';
import type { TrialRunOptions } from '../run/trial-runner.ts';

/** A gate before its first run. */
export interface ReadyGate {
  readonly preview: GatePreview;
  /** The gate's own folder, for its reports. */
  readonly folder: string;
  readonly run: RunTrial;
  /** Set if the arms' machines must be provisioned before their first run. */
  readonly provision?: Provision;
}

/**
 * Resolves to the reason if the candidate's files cannot provision its machines.
 *
 * @throws UsageError if the baseline's cannot
 */
export type Provision = (arm: Arm, options: TrialRunOptions) => Promise<string | undefined>;
