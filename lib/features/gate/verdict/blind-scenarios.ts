import { MIN_SAMPLES } from '../plan/plan.ts';
import { labelOf } from './assertions.ts';
import { blocksPass, type Comparison } from './comparison.ts';
import { type Group, nameOf, ofArm } from './groups.ts';
import type { GateJudgement } from './judgement.ts';
import type { GateTrial } from './trial.ts';
import { showsRecovery } from './unrecovered-runs.ts';

/** A scenario, or one of its faults, that cannot show a regression however often it is run. */
interface Blind {
  readonly scenario: string;
  /** Undefined for the whole scenario. */
  readonly fault: number | undefined;
  readonly because: string;
  readonly next: string;
}

/** Rules out a pass if a scenario could not have failed, and stops its sampling. Others may still fail. */
export function withBlindScenarios(
  judgement: GateJudgement,
  groups: readonly Group[],
): GateJudgement {
  if (judgement.kind === 'fail' || judgement.kind === 'error') return judgement;
  const all = [
    ...groups.flatMap(bypassed),
    ...groups.flatMap(missesLoad),
    ...judgement.comparisons.filter(blocksPass).flatMap(twoLowerBounds),
  ];
  const [first] = all;
  if (first === undefined) return judgement;
  // A suspected regression is still followed up.
  const needs = judgement.needs.filter(
    (need) =>
      need.isUrgent ||
      !all.some(
        ({ scenario, fault = need.fault }) => scenario === need.scenario && fault === need.fault,
      ),
  );
  const { because, next } = first;
  return { ...judgement, kind: 'unknown', because, next, needs, isSure: false, evidence: [] };
}

function bypassed(group: Group): readonly Blind[] {
  if (group.fault !== undefined) return [];
  const run = group.outcomes.find((one) => one.bypassed !== undefined);
  if (run === undefined) return [];
  const because = `${group.scenario}, under the ${run.arm}: ${run.bypassed}`;
  const next = 'Check the addresses that the client and the proxy connect to.';
  return [{ scenario: group.scenario, fault: undefined, because, next }];
}

/** The change has moved the load to another node, so the candidate's samples test less. */
function missesLoad(group: Group): readonly Blind[] {
  if (group.fault === undefined) return [];
  const idleOf = (arm: 'baseline' | 'candidate') =>
    ofArm(group.outcomes, arm).map(({ isTargetIdle }) => isTargetIdle === true);
  const [before, after] = [idleOf('baseline'), idleOf('candidate')];
  const isEnough = Math.min(before.length, after.length) >= MIN_SAMPLES;
  // Both arms have the same seeds, so a random choice of the target does not explain this.
  if (!isEnough || !before.includes(false) || after.includes(false)) return [];
  const because = `${nameOf(group)}: its target carried load under the baseline and none under the candidate, so no failover of the candidate was tested`;
  const next = 'Target the node that carries the load: { role: serving, of: <system> }.';
  return [{ scenario: group.scenario, fault: group.fault.index, because, next }];
}

function twoLowerBounds(comparison: Comparison): readonly Blind[] {
  const { scenario, fault, of } = comparison;
  const isBounded = [of.baseline, of.candidate].every(
    (values) =>
      values.length >= MIN_SAMPLES &&
      values.every(
        ({ finding }) => finding.status === 'censored' && finding.isHealedFirst === true,
      ),
  );
  if (!isBounded) return [];
  const because = `${labelOf(comparison)} (${nameOf(comparison)}): under both arms, clients were served again only after the fault had ended. Two lower bounds cannot be compared`;
  const next =
    'Make the fault last longer than the failover takes. With `until: served`, it ends as soon as clients are served.';
  return [{ scenario, fault: fault?.index, because, next }];
}

/** For a pass: the faults that never hit a node with load, as a sentence; undefined if there are none. */
export function idleFaults(groups: readonly Group[]): string | undefined {
  const idle = groups.filter((group) => {
    const own = group.fault === undefined ? [] : ofArm(group.outcomes, 'candidate');
    return own.length > 0 && own.every(({ isTargetIdle }) => isTargetIdle === true);
  });
  if (idle.length === 0) return undefined;
  return `These faults hit no node that carried load, and show no failover: ${idle.map(nameOf).join('; ')}`;
}

/** For a pass: one sentence for each scenario in which no run of the candidate has tried every shard or address. */
export const partlyTried = (groups: readonly Group[]): readonly string[] =>
  groups.flatMap((group) => {
    const gaps =
      group.fault === undefined
        ? ofArm(group.outcomes, 'candidate').map(({ untried }) => untried)
        : [];
    return gaps.length === 0 || gaps.includes(undefined)
      ? []
      : `In the last run of ${group.scenario}, ${gaps.at(-1)}`;
  });

/**
 * Handles a baseline that fails to recover in every run of a scenario. More runs would give no time
 * to compare with, so an `unknown` verdict reports this first, and the scenario is not run again.
 */
export function withUnrecoveredBaseline(
  judgement: GateJudgement,
  trials: readonly GateTrial[],
): GateJudgement {
  const baselines = Map.groupBy(
    trials.filter(({ arm }) => arm === 'baseline'),
    ({ scenario }) => scenario,
  );
  const hopeless = new Map(
    [...baselines]
      .map(([name, runs]) => [name, runs.filter((run) => showsRecovery(run, runs))] as const)
      .filter(([, runs]) => neverRecovers(runs)),
  );
  const [runs = []] = hopeless.values();
  const [first] = runs;
  if (first === undefined || judgement.isSure || judgement.kind !== 'unknown') return judgement;
  const isSlow = runs.some(({ onSlowHost }) => onSlowHost);
  return {
    ...judgement,
    because: `the baseline itself does not recover in ${runs.length} of ${runs.length} runs of ${first.scenario} (${first.unrecovered})${isSlow ? '; this host was slow in some of them' : ''}`,
    next: isSlow ? NEXT_SLOW : NEXT,
    evidence: runs.map((trial) => ({ trial, words: trial.unrecovered ?? '' })),
    needs: judgement.needs.filter(({ scenario }) => !hopeless.has(scenario)),
  };
}

const NEXT =
  'This problem exists without the change, and prevents a comparison. Fix it in both folders, or choose other scenarios.';
const NEXT_SLOW = `${NEXT} The cause may be this host (\`blackstart doctor\`).`;

const neverRecovers = (runs: readonly GateTrial[]): boolean =>
  runs.length >= MIN_SAMPLES && runs.every(({ unrecovered }) => unrecovered !== undefined);
