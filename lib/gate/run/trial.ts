import type { HarnessError } from '../../core/errors/errors.ts';
import { busyHostIn } from '../../core/verdict/host-overload.ts';
import type { Report } from '../../core/verdict/report.ts';
import type { VerdictKind } from '../../core/verdict/verdict.ts';
import type { Arm } from '../diff/arms.ts';
import { comparedTimes } from '../plan/repetition.ts';
import { notRecoveredIn } from '../verdict/unrecovered-runs.ts';
import {
  type AssertionResult,
  filterResults,
  type Outcome,
  resultsIn,
  type Sample,
} from './outcome.ts';
import { slowHostEffectIn } from './slow-host.ts';

/** Identifies a run of a gate. Pairs count from 0, and both arms of a pair have the same seed. */
export interface TrialKey {
  readonly scenario: string;
  readonly arm: Arm;
  readonly pair: number;
  readonly seed: number;
}

/**
 * The result of one run, which is the lifetime of one cluster. Results about a single fault are in
 * `samples`.
 */
export interface GateTrial extends TrialKey, Outcome {
  readonly verdict: VerdictKind;
  readonly because: string;
  /** Whether the cluster was steady before the first fault, if the run got that far. */
  readonly steady: 'yes' | 'no' | 'slow host';
  /** Why the harness did not finish it. */
  readonly error: { readonly code: string; readonly message: string } | undefined;
  /** How a slow host made a result unknown or less precise. */
  readonly heldUp?: string | undefined;
  /** What did not recover after a fault, unless a slow host is the only cause. */
  readonly unrecovered?: string | undefined;
  /** Whether this host was short of CPUs during the run. */
  readonly onSlowHost?: boolean;
  readonly samples: readonly Sample[];
  /** The command that runs its scenario again. */
  readonly replay: string;
  /** The folder with its report and history; undefined for an in-memory run. */
  readonly folder?: string | undefined;
}

/** Reduces a run to what a comparison needs, with one sample for each fault of its schedule. */
export function gateTrialOf(report: Report, key: TrialKey, folder?: string): GateTrial {
  const { history, verdict } = report;
  const end = history.events.of('end').at(-1);
  const steadiness = history.events.of('steadiness').filter(({ index }) => index === undefined);
  const heldUp = slowHostEffectIn(report, comparedTimes);
  const stayedAway = notRecoveredIn(report);
  const onSlowHost = busyHostIn(history) !== undefined;
  const { claims, findings } = resultsIn(report);
  const shown = { findings, claims: claims.map((claim) => unlessDown(claim, stayedAway)) };
  const injected = new Set(history.events.of('injected').map(({ index }) => index));
  const { scenario, arm, pair } = key;
  return {
    ...{ ...key, folder, heldUp, onSlowHost },
    verdict: verdict.kind,
    because: verdict.because,
    steady: steadiness.every(({ steady }) => steady) ? 'yes' : onSlowHost ? 'slow host' : 'no',
    error: end?.outcome === 'complete' ? undefined : end?.error,
    unrecovered: heldUp === undefined || verdict.kind === 'fail' ? stayedAway : undefined,
    ...filterResults(shown, ({ subject }) => subject.blow === undefined),
    samples: [...injected].map((fault) => ({
      ...{ scenario, arm, pair, fault, heldUp, run: pair, isFirst: true },
      isProven: verdict.doubts.length === 0,
      ...filterResults(shown, ({ subject }) => subject.blow === fault),
    })),
    replay: history.header.replay,
  };
}

/**
 * A run in which the cluster did not recover can show that an assertion fails, but not that it
 * holds.
 */
const unlessDown = (claim: AssertionResult, stayedAway: string | undefined): AssertionResult =>
  claim.verdict === 'pass' && stayedAway !== undefined
    ? { ...claim, verdict: 'unknown', because: `${claim.because}, but ${stayedAway}` }
    : claim;

/**
 * The trial of a run that could not start. A failed preflight check means that the host lacks the
 * resources for a second cluster.
 */
export const brokenTrial = ({ code, message }: HarnessError, key: TrialKey): GateTrial => ({
  ...key,
  ...{ verdict: 'error', because: message, steady: 'yes', error: { code, message } },
  heldUp: code === 'PREFLIGHT' ? message : undefined,
  ...{ claims: [], findings: [], samples: [] },
  replay: `npx blackstart run ${key.scenario} --seed ${key.seed}`,
});
