import { busyHostIn } from '../../core/busy-host.ts';
import type { HarnessError } from '../../core/errors.ts';
import type { Header } from '../../core/history.ts';
import type { Measure, Subject } from '../../core/measure.ts';
import type { Report } from '../../core/report.ts';
import { slowStretchesOf } from '../../core/stalls.ts';
import type { Judgement, VerdictKind } from '../../core/verdict.ts';
import { fitsTwice } from '../../harness/watch-room.ts';
import { brief, type TrialFinding, trialFindings } from '../../statistics/trial-findings.ts';
import type { Arm } from '../arms.ts';
import { stayedAwayIn } from '../verdict/stayed-away.ts';
import { heldUpIn } from './held-up.ts';

/** Which run of a gate: pairs count from 0, and both arms of one have the same seed. */
export interface TrialKey {
  readonly scenario: string;
  readonly arm: Arm;
  readonly pair: number;
  readonly seed: number;
}

/** What a gate keeps of a run. */
export interface GateTrial extends TrialKey {
  readonly verdict: VerdictKind;
  readonly because: string;
  /** Whether the cluster was steady before the first blow, as far as that was reached. Of a slow host's nothing is said. */
  readonly steady: 'yes' | 'no' | 'slow host';
  /** Why the harness did not finish it. */
  readonly error: { readonly code: string; readonly message: string } | undefined;
  /** What this host alone kept from being known of it, or from being known as exactly. */
  readonly heldUp?: string | undefined;
  /** What did not come back after a blow, unless this host alone held the run up. */
  readonly stayedAway?: string | undefined;
  /** Whether this host was short of processors during the run. */
  readonly onSlowHost?: boolean;
  /** Whether a hypervisor alone made this host slow: then another cluster beside it was not the cause. */
  readonly byHypervisor?: boolean;
  /** Whether a second one would fit beside it at any moment, also while both recover. */
  readonly fitsTwice?: boolean;
  readonly claims: readonly Claim[];
  readonly findings: readonly TrialFinding[];
  /** The line that does it again. */
  readonly replay: string;
  /** Where its report and history lie; undefined in memory. */
  readonly folder?: string | undefined;
}

/** An expectation, and whether it held. */
export interface Claim {
  readonly measure: Pick<Measure, 'name' | 'unit' | 'kind'>;
  readonly subject: Subject;
  readonly atMost: number;
  readonly verdict: 'pass' | 'fail' | 'unknown';
  readonly because: string;
}

/** Reduces a run to what a comparison needs: the history itself stays on the disk. */
export function gateTrialOf(report: Report, key: TrialKey, folder?: string): GateTrial {
  const { history, verdict, measurements } = report;
  const end = history.events.of('end').at(-1);
  const steadiness = history.events.of('steadiness').filter(({ index }) => index === undefined);
  const slow = slowStretchesOf(history);
  const heldUp = heldUpIn(report, comparedTimes);
  const stayedAway = stayedAwayIn(report);
  return {
    ...key,
    folder,
    verdict: verdict.kind,
    because: verdict.because,
    steady: steadiness.every(({ steady }) => steady)
      ? 'yes'
      : busyHostIn(history) === undefined
        ? 'no'
        : 'slow host',
    error: end?.outcome === 'complete' ? undefined : end?.error,
    heldUp,
    stayedAway: heldUp === undefined || verdict.kind === 'fail' ? stayedAway : undefined,
    onSlowHost: busyHostIn(history) !== undefined,
    byHypervisor: slow.length > 0 && slow.every(({ taker }) => taker === 'hypervisor'),
    fitsTwice: fitsTwice(
      history.events.of('harness').flatMap(({ processors }) => processors ?? []),
    ),
    claims: verdict.judgements
      // Nodes that stay down have their own comparison: stayed-away.ts.
      .filter(({ measure }) => !measure.implied || isAsserted(measure, history.header))
      .map((judgement) => claimOf(judgement, stayedAway)),
    findings: isJudged(verdict.kind)
      ? measurements
          .filter(({ measure }) => isCompared(measure))
          .flatMap(({ measure }) => trialFindings(measure, report))
      : [],
    replay: history.header.replay,
  };
}

/** A run from which the cluster did not come back can show that an assertion fails, and not that it holds. */
function claimOf(
  { measure, finding, expectation, verdict, because }: Judgement,
  stayedAway: string | undefined,
): Claim {
  const claim = { measure: brief(measure), subject: finding.subject, atMost: expectation.atMost };
  return verdict === 'pass' && stayedAway !== undefined
    ? { ...claim, verdict: 'unknown', because: `${because}, but ${stayedAway}` }
    : { ...claim, verdict, because };
}

/** A run that could not begin. Where this host lacks what the first of a pair found, the two are too much for it. */
export const brokenTrial = ({ code, message }: HarnessError, key: TrialKey): GateTrial => ({
  ...key,
  ...{ verdict: 'error', because: message, steady: 'yes', error: { code, message } },
  heldUp: code === 'PREFLIGHT' ? message : undefined,
  ...{ claims: [], findings: [] },
  replay: `npx blackstart run ${key.scenario} --seed ${key.seed}`,
});

/** Recovery times that are compared, where a scenario has them. */
export const comparedTimes: readonly string[] = ['rto.all', 'rto.redundancy', 'longest-outage'];

const isAsserted = ({ name }: Measure, { expect }: Header): boolean =>
  expect.some(({ measure }) => measure === name);

const isCompared = ({ name, kind }: Measure): boolean =>
  kind === 'safety' || comparedTimes.includes(name);

const isJudged = (kind: VerdictKind): boolean => kind !== 'error' && kind !== 'skipped';
