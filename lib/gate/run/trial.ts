import { busyHostIn } from '../../core/busy-host.ts';
import type { HarnessError } from '../../core/errors.ts';
import type { Report } from '../../core/report.ts';
import type { VerdictKind } from '../../core/verdict.ts';
import type { Arm } from '../arms.ts';
import { comparedTimes } from '../plan/repetition.ts';
import { stayedAwayIn } from '../verdict/stayed-away.ts';
import { heldUpIn } from './held-up.ts';
import { type Claim, filterShown, type Outcome, type Sample, shownIn } from './outcome.ts';

/** Which run of a gate: pairs count from 0, and both arms of one have the same seed. */
export interface TrialKey {
  readonly scenario: string;
  readonly arm: Arm;
  readonly pair: number;
  readonly seed: number;
}

/** What a gate keeps of a run, which is the life of one cluster. What is about one fault is in `samples`. */
export interface GateTrial extends TrialKey, Outcome {
  readonly verdict: VerdictKind;
  readonly because: string;
  /** Whether the cluster was steady before the first fault, as far as that was reached. */
  readonly steady: 'yes' | 'no' | 'slow host';
  /** Why the harness did not finish it. */
  readonly error: { readonly code: string; readonly message: string } | undefined;
  /** What a slow host kept from being known, or from being known as exactly. */
  readonly heldUp?: string | undefined;
  /** What did not come back after a fault, unless a slow host is the only cause. */
  readonly stayedAway?: string | undefined;
  /** Whether this host was short of CPUs during the run. */
  readonly onSlowHost?: boolean;
  readonly samples: readonly Sample[];
  /** The command that runs its scenario again. */
  readonly replay: string;
  /** Where its report and history lie; undefined in memory. */
  readonly folder?: string | undefined;
}

/** Reduces a run to what a comparison needs, with one sample for each fault of its schedule. */
export function gateTrialOf(report: Report, key: TrialKey, folder?: string): GateTrial {
  const { history, verdict } = report;
  const end = history.events.of('end').at(-1);
  const steadiness = history.events.of('steadiness').filter(({ index }) => index === undefined);
  const heldUp = heldUpIn(report, comparedTimes);
  const stayedAway = stayedAwayIn(report);
  const onSlowHost = busyHostIn(history) !== undefined;
  const { claims, findings } = shownIn(report);
  const shown = { findings, claims: claims.map((claim) => unlessDown(claim, stayedAway)) };
  const injected = new Set(history.events.of('injected').map(({ index }) => index));
  const { scenario, arm, pair } = key;
  return {
    ...{ ...key, folder, heldUp, onSlowHost },
    verdict: verdict.kind,
    because: verdict.because,
    steady: steadiness.every(({ steady }) => steady) ? 'yes' : onSlowHost ? 'slow host' : 'no',
    error: end?.outcome === 'complete' ? undefined : end?.error,
    stayedAway: heldUp === undefined || verdict.kind === 'fail' ? stayedAway : undefined,
    ...filterShown(shown, ({ subject }) => subject.blow === undefined),
    samples: [...injected].map((fault) => ({
      ...{ scenario, arm, pair, fault, heldUp, run: pair, isFirst: true },
      isProven: verdict.doubts.length === 0,
      ...filterShown(shown, ({ subject }) => subject.blow === fault),
    })),
    replay: history.header.replay,
  };
}

/** A run from which the cluster did not come back can show that an assertion fails, and not that it holds. */
const unlessDown = (claim: Claim, stayedAway: string | undefined): Claim =>
  claim.verdict === 'pass' && stayedAway !== undefined
    ? { ...claim, verdict: 'unknown', because: `${claim.because}, but ${stayedAway}` }
    : claim;

/** A run that could not begin. If the host lacks what the first run of a pair found, two are too many for it. */
export const brokenTrial = ({ code, message }: HarnessError, key: TrialKey): GateTrial => ({
  ...key,
  ...{ verdict: 'error', because: message, steady: 'yes', error: { code, message } },
  heldUp: code === 'PREFLIGHT' ? message : undefined,
  ...{ claims: [], findings: [], samples: [] },
  replay: `npx blackstart run ${key.scenario} --seed ${key.seed}`,
});
