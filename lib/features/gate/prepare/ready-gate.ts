import type { GatePreview } from '../report/report.ts';
import type { RunTrial } from '../run/trial-control.ts';

/** A gate before its first run. */
export interface ReadyGate {
  readonly outlook: GatePreview;
  /** The gate's own folder, for its reports. */
  readonly folder: string;
  readonly run: RunTrial;
}
