import type { EffectiveSettings } from '../../history/format/run-events.ts';
import type { Usage } from '../../history/usage.ts';
import type { VerdictKind, WaiverUse } from '../../judge/verdict/verdict.ts';
import type { ScreenItem } from '../../report/console/screen.ts';
import type { Arm } from '../diff/arms.ts';
import type { Outcome, Results, Sample } from './outcome.ts';
import type { RehearsalFacts, Variant } from './rehearsal/facts.ts';

/** Identifies a run of a gate. Pairs count from 0, and both arms of a pair have the same seed. */
export interface RunKey {
  readonly scenario: string;
  readonly arm: Arm;
  readonly pair: number;
  readonly seed: number;
  /** For a rehearsal or its control. */
  readonly variant?: Variant;
  /** For a control: the containers that its rehearsal has created again. */
  readonly recreate?: readonly string[];
}

/**
 * The result of one run, which is the lifetime of one cluster. Results about a single fault are in
 * `samples`.
 */
export interface GateRun extends RunKey, Outcome {
  readonly verdict: VerdictKind;
  readonly because: string;
  /** Whether the cluster was steady before the first fault, if the run got that far. */
  readonly steady: 'yes' | 'no' | 'slow host';
  /** Why the harness did not finish it. */
  readonly error:
    | { readonly code: string; readonly message: string; readonly hint?: string }
    | undefined;
  /** How a slow host made a result unknown or less precise. */
  readonly heldUp?: string | undefined;
  /** What did not recover after a fault, unless a slow host is the only cause. */
  readonly unrecovered?: string | undefined;
  /** The waivers of its scenario, and whether each was needed. */
  readonly waivers?: readonly WaiverUse[];
  /** The services and checks that were down or unhealthy at the end, waived or not. */
  readonly ailing?: readonly string[];
  /** Its data, age and load, and how long it was watched afterwards. */
  readonly conditions?: string;
  /** Whether this host was short of CPUs during the run. */
  readonly onSlowHost?: boolean;
  /** The settings for which a running product reported another value than its files have. */
  readonly notInEffect?: EffectiveSettings['others'];
  /** If it ran a playbook: the services that were restarted or stopped, as `machine/service`. */
  readonly restarted?: readonly string[];
  /** What its playbooks have used on the running cluster. */
  readonly usages?: readonly Usage[];
  /** Set if that playbook reported no change, and restarted nothing. */
  readonly changedNothing?: true;
  /** Set if it began by applying a revision. */
  readonly rehearsal?: RehearsalFacts;
  /** For a deployment: its services and checks before the first fault, each with its problem or with null. */
  readonly health?: Readonly<Record<string, string | null>> | undefined;
  /** The workloads that have lost every write from before the first fault. */
  readonly totalLosses?: readonly TotalLoss[];
  /**
   * By system: a digest of the settings that decide a loss, as its nodes reported them before the
   * first fault.
   */
  readonly durability?: Readonly<Record<string, string>>;
  /** If it went wrong: what stayed down, the output of a failed step, and the likeliest log lines. */
  readonly cause?: readonly string[];
  /** The same in brief, for the console. */
  readonly likelyCause?: readonly ScreenItem[];
  /** The results of the whole run that its samples account for. */
  readonly totals?: Results;
  readonly samples: readonly Sample[];
  /** The command that runs its scenario again. Empty if the run never started. */
  readonly replay: string;
  /** The folder with its report and history; undefined for an in-memory run. */
  readonly folder?: string | undefined;
}

export interface TotalLoss {
  readonly workload: string;
  readonly system: string;
  /** Set if the scenario accepts any loss there. */
  readonly isWaived?: true;
}

/** Whether it is an earlier run that stands for the baseline. */
export const isReused = ({ samples }: GateRun): boolean => samples.some((one) => one.isReused);

/**
 * Whether the nodes of a system report the same durability in both versions. If both lose all new
 * writes, that is the only evidence that the candidate is no worse. Rehearsals are ignored, because
 * their settings are read before the release.
 */
export function hasSameDurability(system: string, runs: readonly GateRun[]): boolean {
  const asked = runs.filter(({ rehearsal, durability }) => !rehearsal && durability?.[system]);
  const count = (of: (run: GateRun) => unknown): number => new Set(asked.map(of)).size;
  return count(({ arm }) => arm) === 2 && count(({ durability }) => durability?.[system]) === 1;
}

/** Whether the nodes of any system report other durability settings under the candidate. */
export function changesDurability(runs: readonly GateRun[]): boolean {
  const [before, after] = (['baseline', 'candidate'] as const).map(
    (arm) => runs.find((run) => run.arm === arm && run.durability)?.durability ?? {},
  );
  return Object.entries(before ?? {}).some(([system, own]) => (after?.[system] ?? own) !== own);
}
