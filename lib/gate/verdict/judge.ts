import { sum } from '../../core/lists.ts';
import type { Span } from '../../judge/statistics/sample.ts';
import { type Margin, withMargin } from '../plan/margin.ts';
import type { GatePlan } from '../plan/plan.ts';
import { withBlindScenarios, withUnrecoveredBaseline } from './blind-scenarios.ts';
import { comparableRuns } from './comparable.ts';
import { blocksPass, type Comparison, compare } from './comparison.ts';
import { conclude, type Found } from './conclude.ts';
import { earlyVerdict } from './early-verdict.ts';
import { type UsingRuns, withUnusedParts } from './exercised/unused.ts';
import { changesDurability, type GateRun, isReused } from './gate-run.ts';
import {
  type Group,
  groupsOf,
  isScreened,
  marginFor,
  nameOf,
  paired,
  type Series,
  spansOf,
  type Value,
  withSoaksPooled,
} from './groups.ts';
import type { GateJudgement } from './judgement.ts';
import { missingEvidenceIn } from './missing-evidence.ts';
import { isLoss, type Sample } from './outcome.ts';
import { type Need, regressionsIn, takesOf } from './regressions.ts';
import { isRehearsal, rehearsalResults, withRehearsals } from './rehearsal/results.ts';
import { allowingRunGaps } from './run-gap.ts';
import { GROSS } from './sequential-tests.ts';
import { comparedSeries, countedSeries, uncomparedRedundancy } from './series.ts';
import { rateOf } from './significance.ts';
import { withLongerKind } from './time-kinds.ts';
import { unrecoveredRuns } from './unrecovered-runs.ts';
import { violationsOfBaseline } from './violations.ts';

/** What a gate has measured so far. */
export interface GateRuns extends UsingRuns {
  /** The samples of clusters that are still running. */
  readonly live?: readonly Sample[];
}

/**
 * Folds all runs and samples into one verdict. It is a pure function, and may be called after every
 * sample.
 */
export function judgeGate({ plan, runs, live = [], provisioned }: GateRuns): GateJudgement {
  const sampled = comparableRuns(
    runs.filter((run) => !isRehearsal(run, plan) && !isOutdated(run, runs)),
    plan.sampling,
  );
  const ofSamples = allowingRunGaps({ runs: sampled, live }, (allowed) =>
    judgeSamples({ plan, ...allowed }),
  );
  const judgement = withRehearsals(ofSamples, rehearsalResults(plan, runs));
  return withUnusedParts(judgement, { plan, runs, provisioned });
}

/**
 * Whether a reused baseline run must be ignored, because the baseline fails now. Its old pass would
 * make the candidate look worse.
 */
const isOutdated = (run: GateRun, runs: readonly GateRun[]): boolean =>
  isReused(run) &&
  runs.some(
    ({ scenario, arm, verdict }) =>
      scenario === run.scenario && arm === 'baseline' && verdict === 'fail',
  );

function judgeSamples({ plan, runs, live = [] }: GateRuns): GateJudgement {
  const groups = plan.sampling.flatMap((scenario) => groupsOf(scenario, runs, live));
  const found = findingsOf(groups, plan, runs);
  const early = earlyVerdict(runs, plan, found.regressions);
  const { isSure, ...conclusion } = early
    ? { ...early, isSure: true }
    : conclude(found, plan, runs);
  const needs = [
    ...found.regressions,
    ...found.unshown.filter(({ takes }) => takes !== 'nothing'),
    ...found.comparisons.filter(blocksPass).map(needOf),
  ];
  const losses = baselineLosses(groups);
  // Nothing passes before the final read.
  const isRead = live.length === 0 || conclusion.kind !== 'pass';
  const sampled = { ...found, ...conclusion, isSure: isSure && isRead, needs: isSure ? [] : needs };
  const judgement = withUnrecoveredBaseline(withBlindScenarios(sampled, groups), runs);
  const sentences = [
    judgement.because,
    whatStayedDown(judgement, runs) ?? [],
    candidateLoss(judgement) ?? [],
    judgement.kind === 'pass' ? uncomparedRedundancy(groups) : [],
    losses ?? [],
  ].flat();
  return { ...judgement, because: sentences.join('. ') };
}

function findingsOf(groups: readonly Group[], plan: GatePlan, runs: readonly GateRun[]): Found {
  const pooled = withSoaksPooled(groups);
  const ofFaults = pooled.filter(({ fault }) => fault !== undefined);
  const counted = groups.filter(({ fault }) => fault === undefined).flatMap(countedSeries);
  return {
    comparisons: pooled.flatMap((group) => {
      const series = comparedSeries(group)
        .flatMap((one) => splitIfDependent(one, plan.margin))
        .flatMap((one) => (one.part ? one : withLongerKind(one)));
      const comparisons = sharesOf(group, ofFaults) * series.length;
      const isOfSoak = group.planned.faults.some(({ isSoak }) => isSoak);
      return series.map((one) =>
        compare(one, {
          margin: marginFor(group, plan.margin, runs),
          comparisons,
          planned: plan.pairs,
          isScreened: isScreened(group),
          isOfSoak,
          changesDurability: changesDurability(runs),
        }),
      );
    }),
    regressions: groups.flatMap((group) => regressionsIn(group, plan)),
    rates: counted.map((one) => rateOf(one, counted.length)),
    unshown: groups.flatMap((group) =>
      missingEvidenceIn(
        group,
        runs.filter(({ scenario }) => scenario === group.scenario),
      ),
    ),
    baselineFailures: groups.flatMap((group) =>
      violationsOfBaseline(group).map(({ words }) => `${nameOf(group)}: ${words}`),
    ),
    pairs: Math.min(
      plan.pairs,
      ...(ofFaults.length > 0 ? ofFaults : groups).map(
        ({ outcomes }) => paired<GateRun | Sample>(outcomes).length / 2,
      ),
    ),
  };
}

/**
 * The faults share the allowed rate of false failures. The first fault that is predicted to be
 * slower gets half of it.
 */
function sharesOf(group: Group, ofFaults: readonly Group[]): number {
  const atRisk = ofFaults.find(({ fault }) => fault?.risk === 'slower');
  if (atRisk === undefined || ofFaults.length === 1) return Math.max(1, ofFaults.length);
  return group === atRisk ? 2 : 2 * (ofFaults.length - 1);
}

function needOf({ scenario, fault, measure, part, leansWorse, awaitsBaseline }: Comparison): Need {
  const takes = fault === undefined || part === 'first' ? 'new cluster' : takesOf(measure.name);
  return { scenario, fault: fault?.index, takes, isUrgent: leansWorse, awaitsBaseline };
}

/** A sentence about the candidate's lost writes, if something else has failed the gate first. */
function candidateLoss({ kind, because, regressions }: GateJudgement): string | undefined {
  const losses = regressions.filter(({ about }) => about === 'lost-writes');
  const loss = losses.find(({ isSure }) => isSure) ?? losses[0];
  if (kind !== 'fail' || loss === undefined || because.includes(loss.words)) return undefined;
  return `Also seen${loss.isSure ? '' : ', though the difference may be random'}: ${loss.words}`;
}

/** A sentence about the acknowledged writes that the baseline loses; undefined if it lost none. */
function baselineLosses(groups: readonly Group[]): string | undefined {
  const losing = groups.flatMap((group) => {
    const lost = group.outcomes.flatMap(({ arm, findings }) => {
      const spans =
        arm === 'baseline' ? findings.filter(isLoss).flatMap(({ span }) => span ?? []) : [];
      return spans.length === 0 ? [] : [sum(spans, ({ atLeast }) => atLeast)];
    });
    const count = lost.filter((writes) => writes > 0).length;
    if (count === 0) return [];
    const unit = group.fault === undefined ? 'run' : 'sample';
    return `in ${count} of ${lost.length} ${unit}s of ${nameOf(group)} (up to ${Math.max(...lost).toLocaleString('en')} in a ${unit})`;
  });
  if (losing.length === 0) return undefined;
  return `The baseline loses acknowledged writes without the change: ${losing.join(', ')}`;
}

/**
 * For a failed gate, a sentence that names what did not come back. A comparison of times often decides
 * first, and names only the effect.
 */
function whatStayedDown(
  { kind, because, evidence: [first] }: GateJudgement,
  runs: readonly GateRun[],
): string | undefined {
  const own = runs.filter(({ scenario }) => scenario === first?.run.scenario);
  const down = kind === 'fail' ? unrecoveredRuns(own)?.runs[0]?.unrecovered : undefined;
  return down === undefined || because.includes(down) ? undefined : `Under the candidate, ${down}`;
}

/**
 * Splits a series whose samples depend on each other. The first sample of each cluster must then be
 * shown to be no worse, which needs a new cluster for each. The later samples are treated as having
 * no limit.
 */
export function splitIfDependent(series: Series, margin: Margin): readonly Series[] {
  const isSplit = series.hasAssertion ? dependsOnEarlier(series, margin) : isGrossAtFirst(series);
  if (!isSplit) return [series];
  const only = (isFirst: boolean): Series['of'] => ({
    baseline: series.of.baseline.filter((value) => value.isFirst === isFirst),
    candidate: series.of.candidate.filter((value) => value.isFirst === isFirst),
  });
  return [
    { ...series, part: 'first', of: only(true) },
    { ...series, part: 'later', of: only(false), hasAssertion: false },
  ];
}

/** With fewer later samples, the first one would often differ from all of them at random. */
const FEWEST_LATER = 3;

/**
 * Whether a fault has a different effect when it is repeated on the same cluster. That is assumed
 * if all first samples are longer, or all shorter, than all later ones: by more than the margin in
 * both arms, or by a factor of two in one. Causes include a client that remembers a dead server,
 * and a fail count. If an outlier was the cause, the first sample of the next cluster disproves it.
 */
function dependsOnEarlier({ of }: Series, margin: Margin): boolean {
  const twice = { share: Math.max(1, margin.share), ms: 2 * margin.ms };
  const [before, after] = [sideOfFirst(of.baseline, margin), sideOfFirst(of.candidate, margin)];
  const isInOne = [of.baseline, of.candidate].some((values) => sideOfFirst(values, twice));
  return isInOne || (before !== undefined && before === after);
}

function sideOfFirst(values: readonly Value[], margin: Margin): 'longer' | 'shorter' | undefined {
  const first = spansOf(values.filter(({ isFirst }) => isFirst));
  const later = spansOf(values.filter(({ isFirst }) => !isFirst));
  const isBeyond = (longer: readonly Span[], shorter: readonly Span[]): boolean =>
    longer.every((one) => shorter.every(({ atMost }) => one.atLeast > withMargin(margin, atMost)));
  if (first.length === 0 || later.length < FEWEST_LATER) return undefined;
  if (isBeyond(first, later)) return 'longer';
  return isBeyond(later, first) ? 'shorter' : undefined;
}

/**
 * Whether only a first sample is grossly worse. Times without a limit are too noisy for
 * `dependsOnEarlier`, but later samples must not hide such a first one. A long timeout appears this
 * way if clients then remember the dead server.
 */
function isGrossAtFirst({ measure, of }: Series): boolean {
  const isGross = ({ pair, span }: Value): boolean => {
    const before = of.baseline.find((value) => value.pair === pair)?.span;
    return (span?.atLeast ?? 0) > withMargin(GROSS.margin, before?.atMost ?? Number.NaN);
  };
  const first = of.candidate.filter(({ isFirst }) => isFirst);
  const later = of.candidate.filter(({ isFirst }) => !isFirst);
  return measure.unit === 'ms' && later.length > 0 && first.some(isGross) && !later.some(isGross);
}
