// Every file of a project is copied to its playbooks, but only what they use can make a run fail.
import { describeDifference } from '../../../../configuration/changes/difference.ts';
import type { Usage } from '../../../../core/history/usage.ts';
import { shortList } from '../../../../core/text/short-list.ts';
import type { Difference } from '../../../../core/user-files/difference.ts';
import { inOrder, notJudged } from '../../diff/summary.ts';
import type { GatePlan } from '../../plan/plan.ts';
import type { GateJudgement } from '../judgement.ts';
import type { GateTrial } from '../trial.ts';
import { hasAnyEffect, judgeParts } from './parts.ts';
import type { Usages } from './seen.ts';

export interface UsingRuns {
  readonly plan: GatePlan;
  readonly trials: readonly GateTrial[];
  /** What the playbooks have used on new machines, for each version that is provisioned so far. */
  readonly provisioned?: readonly Usage[] | undefined;
}

/** Rules out a pass if any part of the change was not used. If none was, samples could show nothing. */
export function withUnusedParts(judgement: GateJudgement, runs: UsingRuns): GateJudgement {
  const { kind } = judgement;
  const parts = kind === 'pass' || (kind === 'unknown' && isProvisioned(runs)) ? partsIn(runs) : [];
  const because = describe(parts);
  if (because === undefined) return judgement;
  const isFutile =
    runs.plan.changedParts?.isDecidedEarly &&
    parts.every(({ status }) => status !== 'exercised') &&
    !runs.plan.changedParts.topologies.some((one) => hasAnyEffect(one, usagesIn(runs))) &&
    runs.trials.every(({ verdict }) => verdict === 'pass');
  if (kind === 'unknown' && !isFutile)
    return { ...judgement, because: `${judgement.because}. Also, ${because}` };
  return {
    ...judgement,
    ...(isFutile && { isSure: true, needs: [] }),
    kind: 'unknown',
    because,
    next: NEXT,
  };
}

const NEXT =
  'Gate it with an inventory, an image or a changed setting that makes it run. Or review it yourself, and name it with --accept.';

/** What the runs so far have not used; undefined if they have used all, or before the candidate is provisioned. */
export const describeUnused = (runs: UsingRuns): string | undefined =>
  isProvisioned(runs) ? describe(partsIn(runs)) : undefined;

/** The differences, with the parts of each changed file in its place. */
export function differencesAsUsed(
  differences: readonly Difference[],
  runs: UsingRuns,
): readonly Difference[] {
  const parts = partsIn(runs);
  if (parts.length === 0) return differences;
  const files = new Set(parts.map(({ file }) => file));
  const early = (one: Difference): Difference =>
    one.status === 'not judged'
      ? { ...one, reason: `${one.reason}; the gate ended before the candidate had new machines` }
      : one;
  return inOrder([
    ...differences.filter(({ file, status }) => status !== 'exercised' || !files.has(file)),
    ...(isProvisioned(runs) ? parts : parts.map(early)),
  ]);
}

const isProvisioned = ({ plan, provisioned = [] }: UsingRuns): boolean =>
  (plan.changedParts?.topologies ?? []).every(({ versions }) =>
    provisioned.some(({ version }) => version === versions.candidate),
  );

const usagesIn = ({ trials, provisioned = [] }: UsingRuns): Usages => ({
  onNewMachines: provisioned,
  onRunningCluster: trials.flatMap(({ usages = [] }) => usages),
});

function partsIn(runs: UsingRuns): readonly Difference[] {
  const { plan } = runs;
  // A shard without the rehearsal leaves this to the merge.
  if (plan.changedParts === undefined || !plan.rollouts?.length) return [];
  const each = plan.changedParts.topologies.map((one) => judgeParts(one, usagesIn(runs)));
  const isUsedIn = (others: readonly Difference[], { file, line, setting }: Difference) =>
    others.some(
      (one) =>
        one.status === 'exercised' &&
        one.file === file &&
        (setting === undefined || (one.setting === setting && one.line === line)),
    );
  // It is enough that one topology has used a part.
  return inOrder(
    each.flatMap((own) =>
      own.filter(
        (one) =>
          one.status === 'exercised' ||
          !each.some((others) => others !== own && isUsedIn(others, one)),
      ),
    ),
  );
}

function describe(parts: readonly Difference[]): string | undefined {
  const open = notJudged(parts).map((one) => `${describeDifference(one)} (${one.reason})`);
  if (open.length === 0) return undefined;
  return `${open.length === 1 ? 'a part of the change is' : `${open.length} parts of the change are`} not judged: ${shortList(open)}`;
}
