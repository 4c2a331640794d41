// The playbooks get all files of a project, but a change is tested only if they use it.
import { describeDifference } from '../../../configuration/changes/difference.ts';
import { shortList } from '../../../core/text/wording.ts';
import type { Difference } from '../../../core/user-files/difference.ts';
import type { Usage, Use } from '../../../history/usage.ts';
import type { ChangedParts, Place } from '../../../model/deployment/changed-parts.ts';
import { inOrder, notJudged } from '../../diff/summary.ts';
import { type GatePlan, isScreening } from '../../plan/plan.ts';
import type { GateRun } from '../gate-run.ts';
import type { GateJudgement } from '../judgement.ts';
import { currentRuns, nextRun } from '../rehearsal/controls.ts';
import { judgeParts, seenIn, type Usages } from './parts.ts';

export interface UsingRuns {
  readonly plan: GatePlan;
  readonly runs: readonly GateRun[];
  /** What the playbooks have used on new machines, for each version that is provisioned so far. */
  readonly provisioned?: readonly Usage[] | undefined;
}

/**
 * Rules out a pass if any part of the change was not used. That ends the gate, unless a sample may
 * still use it. A pass says how the candidate got its machines.
 */
export function withUnusedParts(judgement: GateJudgement, gate: UsingRuns): GateJudgement {
  const { kind } = judgement;
  const isInstalled = isProvisioned(gate);
  const parts = kind === 'pass' ? partsIn(gate) : kind === 'unknown' ? finalParts(gate) : [];
  const because = describe(parts);
  if (because === undefined)
    return kind === 'pass' && gate.plan.changedParts !== undefined
      ? { ...judgement, because: `${judgement.because}. ${isInstalled ? INSTALLED : RELEASED}` }
      : judgement;
  const isFutile =
    gate.plan.changedParts?.isDecidedEarly &&
    (isRehearsed(gate) || gate.runs.every(({ verdict }) => verdict === 'pass'));
  if (kind === 'unknown' && !isFutile)
    return { ...judgement, because: `${judgement.because}. Also, ${because}` };
  return {
    ...judgement,
    ...(isFutile && { isSure: true, needs: [], unshown: [] }),
    kind: 'unknown',
    code: 'unused-part',
    because,
    next: isInstalled ? NEXT : `${NEXT} If it runs only on new machines, add --thorough.`,
  };
}

const INSTALLED = 'The candidate was installed from nothing';
const RELEASED = 'The candidate was released over the baseline, and not installed from nothing';

const NEXT =
  'Gate it with an inventory, an image or a changed setting that makes it run. Or review it yourself, and name it with --accept.';

/**
 * Whether the candidate may be released over the baseline, instead of being installed on new
 * machines. That is not possible if images, hosts or provisioning settings differ.
 */
export const mayBeReleased = (plan: GatePlan): boolean =>
  isScreening(plan) &&
  plan.changedParts?.isWholeChange === true &&
  Boolean(plan.rehearsals?.length);

/**
 * Whether the rehearsal has shown all of the change, so that an installation from nothing would add
 * no use of it.
 */
export function isReleaseEnough(gate: UsingRuns): boolean {
  const { plan, runs } = gate;
  if (!mayBeReleased(plan) || !isRehearsed(gate) || notJudged(partsIn(gate)).length > 0)
    return false;
  const changedNothing = runs.some((one) => one.arm === 'candidate' && one.changedNothing);
  return (plan.changedParts?.topologies ?? []).every((one) =>
    isShownByRollout(one, usagesIn(gate), { changedNothing }),
  );
}

/**
 * Whether the cluster has recovered from each rehearsal, and no control is due that may fail the
 * change by itself.
 */
const isRehearsed = ({ plan: { rehearsals = [], margin }, runs }: UsingRuns): boolean =>
  rehearsals.length > 0 &&
  rehearsals.every(
    (planned) =>
      currentRuns(planned.name, runs).some(
        ({ arm, rehearsal }) => arm === 'candidate' && (rehearsal?.reached ?? 0) > 0,
      ) && nextRun(planned, runs, margin)?.isUrgent !== true,
  );

/** The judged parts, once provisioning can no longer change their status. Empty before that. */
function finalParts(runs: UsingRuns): readonly Difference[] {
  if (isProvisioned(runs)) return partsIn(runs);
  const { plan, provisioned = [] } = runs;
  if (!mayBeReleased(plan) || !isRehearsed(runs)) return [];
  const expected = (plan.changedParts?.topologies ?? []).map((one) =>
    expectedInstallation(one, usagesIn(runs)),
  );
  return partsIn({ ...runs, provisioned: [...provisioned, ...expected] });
}

/**
 * What the runs so far have not used; undefined if they have used all, or before the candidate is
 * provisioned.
 */
export const describeUnused = (runs: UsingRuns): string | undefined =>
  isProvisioned(runs) ? describe(partsIn(runs)) : undefined;

/** The differences, with the parts of each changed file in its place. */
export function differencesAsUsed(
  differences: readonly Difference[],
  runs: UsingRuns,
): readonly Difference[] {
  const parts = partsIn(runs);
  // If no playbook has run, nothing shows that a part is unused.
  if (parts.length === 0 || (runs.runs.length === 0 && !isProvisioned(runs))) return differences;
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

const usagesIn = ({ runs, provisioned = [] }: UsingRuns): Usages => ({
  onNewMachines: provisioned,
  onRunningCluster: runs.flatMap(({ usages = [] }) => usages),
});

function partsIn(runs: UsingRuns): readonly Difference[] {
  const { plan } = runs;
  // A shard without the rehearsal leaves this to the merge.
  if (plan.changedParts === undefined || !plan.rehearsals?.length) return [];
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

// A candidate that is only released over the baseline never meets new machines. What the baseline's
// installation did
// with each changed part shows whether that leaves something untested.

/**
 * What an installation of the candidate would report, if it used each changed part as that of the
 * baseline did.
 */
const expectedInstallation = (changed: ChangedParts, usages: Usages): Usage => ({
  version: changed.versions.candidate,
  marks: expectedUses(changed, usages).flatMap(([use, place]) =>
    place.map((name) => `${use} ${name}`),
  ),
});

/**
 * Whether the rollout has done all with the changed parts that an installation would. It has not if
 * a task runs or has an effect only on new machines, or if the machines keep the effect of a part
 * that is now removed.
 */
function isShownByRollout(
  changed: ChangedParts,
  usages: Usages,
  { changedNothing }: { readonly changedNothing: boolean },
): boolean {
  const now = seenIn(usages, changed.versions.candidate);
  // Only a task reports its effect. A variable or a file has had none if no task has.
  const isShown = (use: Use, place: Place): boolean =>
    now.onRunningCluster(use, place) && !(changedNothing && use === 'ran');
  return expectedUses(changed, usages)
    .filter(([use]) => ['ran', 'changed', 'read'].includes(use))
    .every(([use, place]) => isShown(use, place));
}

const USES: readonly Use[] = ['ran', 'changed', 'read', 'skipped', 'parsed', 'rendered'];

function expectedUses(
  { versions, files }: ChangedParts,
  usages: Usages,
): readonly (readonly [Use, Place])[] {
  const [old, now] = [seenIn(usages, versions.baseline), seenIn(usages, versions.candidate)];
  const asBefore = (before: Place, afters: readonly Place[]) =>
    USES.filter((use) => old.onNewMachines(use, before)).flatMap((use) =>
      afters.map((after) => [use, after] as const),
    );
  return files.flatMap((file) => {
    const { parts = [], shape = [] } = file;
    const all = [file, ...parts].flatMap((one) => [one, ...(one.pieces ?? [])]);
    const newlyUsed = (place: Place): boolean => now.onRunningCluster('ran', place);
    return [
      ...all.flatMap(({ before, after }) => asBefore(before, [after])),
      ...asBefore(file.before, [shape]).filter(([use]) => use === 'rendered'),
      ...parts.flatMap(({ before, items = [] }) =>
        asBefore(before, items).filter(([use]) => use === 'ran'),
      ),
      // The baseline says nothing about a new part. One that was used is there for an effect.
      ...[file, ...parts]
        .filter(({ before, after }) => before.length === 0 && newlyUsed(after))
        .map(
          (one) => ['kind' in one && one.kind === 'task' ? 'changed' : 'ran', one.after] as const,
        ),
    ];
  });
}
