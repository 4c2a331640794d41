import type { Clock } from '../../core/async/clock.ts';
import type { Progress } from '../../core/async/progress.ts';
import type { EffectiveSettings } from '../../history/format/run-events.ts';
import type { EventOf, Phase, Recorder } from '../../history/history.ts';
import type { Timeline } from '../../history/timeline.ts';
import type { Capability } from '../../model/cluster/capability.ts';
import type { SystemTimer } from '../../model/product/periodic-timer.ts';
import type { RecoveryPath } from '../../model/product/recovery.ts';
import type { AnyFault } from '../../model/scenario/fault.ts';
import type { Platform, ProvisionOptions, WatchedFiles } from '../../model/scenario/platform.ts';
import type { Scenario, Timing } from '../../model/scenario/scenario.ts';
import type { Workload } from '../../model/scenario/workload.ts';
import type { ChaosDriver } from './driver.ts';
import type { PlacedSystem } from './load/loads.ts';

export interface RunPhasesOptions {
  readonly run: string;
  /** The folder of the history, if that is stored. */
  readonly folder?: string;
  readonly seed: number;
  readonly platform: Platform;
  readonly faults: readonly AnyFault[];
  readonly recorder: Recorder;
  readonly progress: Progress;
  readonly signal?: AbortSignal | undefined;
  /** Injects the faults. By default, those of the scenario's schedule. */
  readonly driver?: ChaosDriver | undefined;
  /** The capabilities that machines must have. By default, those that the schedule needs. */
  readonly needs?: ReadonlySet<Capability> | undefined;
  /**
   * Workloads that are prepared but start only on request. Some systems have full redundancy only
   * after that preparation.
   */
  readonly idle?: readonly Workload[] | undefined;
  /** For systems without a workload: those from which single operations check their health. */
  readonly probes?: readonly Workload[] | undefined;
  /**
   * Queries the settings in effect, after all systems have formed and before the load starts. Never
   * rejects.
   */
  readonly askSettings?: AskSettings | undefined;
  /** The recovery paths of the topology's products. Log lines that end their phases are marked. */
  readonly paths?: readonly RecoveryPath[] | undefined;
  /** Records the renames in the services' data. The machines must have disks. */
  readonly recordsRenames?: boolean | undefined;
  /** The timers that scheduled faults wait for. */
  readonly timers?: readonly SystemTimer[] | undefined;
}

export type AskSettings = (
  systems: readonly PlacedSystem[],
) => Promise<readonly EffectiveSettings[]>;

/** What every phase of a run knows. Nothing in it changes during the run. */
export interface RunContext extends RunPhasesOptions {
  readonly scenario: Scenario;
  readonly timing: Timing;
  readonly clock: Clock;
  readonly timeline: Timeline;
  readonly driver: ChaosDriver;
  readonly onFile?: WatchedFiles['onFile'] | undefined;
  readonly onRestart?: ProvisionOptions['onRestart'];
}

export type PhaseDetails = Pick<
  EventOf<'phase'>,
  | 'addresses'
  | 'ownAddresses'
  | 'settings'
  | 'setup'
  | 'notes'
  | 'confined'
  | 'fencingGap'
  | 'assumesWatchdog'
  | 'startedByOperator'
  | 'hostSyncs'
  | 'absent'
  | 'down'
  | 'unhealthy'
>;

/** Records the start of a phase, and shows its activity. Throws if the run was interrupted. */
export function enterPhase(
  { signal, recorder, timeline, progress }: RunContext,
  phase: Phase,
  activity: string,
  details: PhaseDetails = {},
): void {
  signal?.throwIfAborted();
  recorder.record({ t: timeline.now(), type: 'phase', phase, ...details });
  progress(activity);
}
