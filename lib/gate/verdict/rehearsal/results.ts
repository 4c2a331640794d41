import { formatMs } from '../../../core/text/duration.ts';
import { shortList } from '../../../core/text/wording.ts';
import { serviceOfMount } from '../../../history/step-result.ts';
import { formatValue } from '../../../judge/verdict/format-value.ts';
import { isExcepted } from '../../../model/cluster/health-check.ts';
import type { GatePlan, PlannedRehearsal } from '../../plan/plan.ts';
import { bugHintOf, isHarnessError } from '../early-verdict.ts';
import { type GateRun, hasSameDurability } from '../gate-run.ts';
import { ofArm } from '../groups.ts';
import type { Conclusion, GateJudgement } from '../judgement.ts';
import { howToRetire } from '../regressions.ts';
import { type Blamed, blame, currentRuns, nextRun } from './controls.ts';
import { unitOf } from './facts.ts';

/** What a rehearsal has shown. Its evidence is the run that decides it, if it had one. */
export interface RehearsalResult extends Omit<Conclusion, 'code'> {
  readonly planned: PlannedRehearsal;
}

/** Whether a run is a rehearsal or a control. */
export const isRehearsal = ({ scenario }: GateRun, { rehearsals = [] }: GatePlan): boolean =>
  rehearsals.some(({ name }) => name === scenario);

export const rehearsalResults = (
  plan: GatePlan,
  runs: readonly GateRun[],
): readonly RehearsalResult[] =>
  (plan.rehearsals ?? []).map((planned) => {
    const { run, ...result } = resultOf(planned, runs, plan);
    return { planned, evidence: run ? [{ run, words: result.because }] : [], ...result };
  });

interface Result extends Omit<Conclusion, 'code' | 'evidence'> {
  readonly run?: GateRun | undefined;
}

const INSPECT = 'Inspect that run, or repeat it with its command.';

function resultOf(
  planned: PlannedRehearsal,
  runs: readonly GateRun[],
  { retired = [], margin }: GatePlan,
): Result {
  const { name, gap } = planned;
  const current = currentRuns(name, runs);
  const own = ofArm(current, 'candidate');
  const run = own.find((one) => whyInconclusive(one, planned, runs) === undefined) ?? own[0];
  if (run === undefined)
    return { kind: 'unknown', because: 'it was not run', next: 'Run the gate again.', ...gap };
  const broken = current.find(isHarnessError);
  if (broken !== undefined) {
    const next = bugHintOf(broken) ?? INSPECT;
    return { kind: 'error', because: broken.because, next, run: broken };
  }
  const blamed = blame(current, margin);
  const by = (cause: Blamed['cause']) => blamed.filter((one) => one.cause === cause);
  const [[caused], [open], shared] = [by('change'), by('open'), by('baseline')];
  if (caused !== undefined) return { kind: 'fail', ...describeBlamed(caused) };
  const unknown = { kind: 'unknown', run, next: INSPECT } as const;
  const unfinished = nextRun(planned, runs, margin) && { next: NEXT_MORE_RUNS };
  if (open !== undefined) return { ...unknown, ...describeBlamed(open), ...unfinished };
  const unseen = gap ?? uncheckedStorage(run, planned);
  if (unseen !== undefined) return { ...unknown, ...unseen };
  const doubt = whyInconclusive(run, planned, runs);
  if (doubt === undefined) {
    const because = describePass(run, shared, { planned, retired });
    return { kind: 'pass', because, next: '', run };
  }
  if (shared.length === 0) return { ...unknown, because: doubt, ...unfinished };
  const isEarly = run.rehearsal?.reached === 0;
  const why = isEarly ? 'the baseline does not recover from being applied either' : doubt;
  const because = `it could not have failed, because ${why}. ${describeShared(shared)}`;
  return { ...unknown, because, next: isEarly ? NEXT_ROLLOUT : NEXT_SHARED, ...unfinished };
}

const NEXT_MORE_RUNS = 'More runs are needed to decide this. Raise --budget.';
const NEXT_ROLLOUT =
  'Give the topology a `rollout` that your cluster survives, such as one node at a time (docs/reference/rehearsal.md).';
const NEXT_SHARED =
  'The baseline has this problem without the change. Fix that first, or give the gate your recovery runbook (docs/reference/rehearsal.md).';

/** A gap if a service has lost its files, and no workload checks whether it needed them. */
function uncheckedStorage(
  { rehearsal }: GateRun,
  { unchecked = {} }: PlannedRehearsal,
): PlannedRehearsal['gap'] {
  for (const [service, setting] of Object.entries(unchecked)) {
    const mount = rehearsal?.orphaned.find((one) => serviceOfMount(one) === service);
    if (mount === undefined) continue;
    return {
      because: `${mount} does not keep its files, and no workload checks that data`,
      next: `If the service does not need them, add --accept ${setting}.`,
    };
  }
  return undefined;
}

/** Why a run cannot pass, even if the change has caused none of its problems. */
function whyInconclusive(
  { verdict, because, samples, rehearsal, totalLosses = [] }: GateRun,
  { caches = [] }: PlannedRehearsal,
  runs: readonly GateRun[],
): string | undefined {
  if (samples.length === 0) return `the baseline was not ready for it: ${because}`;
  if (rehearsal === undefined) return verdict === 'pass' ? undefined : because;
  const { problems, doubt, unread, kept } = rehearsal;
  const emptied = totalLosses
    .filter(({ isWaived }) => !isWaived)
    .filter(({ system }) => !(kept.includes(system) && hasSameDurability(system, runs)))
    .map(({ system }) => [system, `the baseline keeps no new writes in ${system} either`] as const);
  const unshown = [
    ...problems
      .filter(({ kind }) => kind === 'old data')
      .map(({ of }) => [of, `the baseline does not keep the old data of ${of} either`] as const),
    ...Object.entries(unread),
  ];
  const ofStore = ([system]: readonly [string, string]): boolean => !caches.includes(system);
  // In a run that has passed, all that was not shown is waived.
  if (verdict === 'pass') return emptied.find(ofStore)?.[1];
  return doubt ?? [...unshown, ...emptied].find(ofStore)?.[1];
}

function describeBlamed({ problem, tally, ofControls, cause }: Blamed): Omit<Result, 'kind'> {
  const { baseline, candidate, outcomes } = tally;
  const less =
    ofControls === 0
      ? ''
      : ` (at most ${formatValue({ unit: unitOf(problem) }, ofControls)} there)`;
  const counts = `That happened in ${candidate.events} of ${candidate.n} runs with the change, and in 0 of ${baseline.n} without it${less}`;
  const compared =
    baseline.n === 0
      ? 'No control has shown what the baseline does in the same steps'
      : `${counts}${cause === 'open' ? ', which may be random' : ''}`;
  const next =
    cause === 'change' ? 'Correct the change, or the way in which it is applied.' : INSPECT;
  const mayBeRetired =
    problem.kind === 'health' && !/\/(clients|redundancy)$/.test(problem.group ?? problem.of);
  return {
    because: `${problem.words}. ${compared}`,
    next: mayBeRetired ? `${next} ${howToRetire(problem.of)}` : next,
    run: outcomes[0],
  };
}

const SHARED_SHOWN = 3;

const describeShared = (shared: readonly Blamed[]): string =>
  `The same happens without the change: ${shortList(
    [...new Set(shared.map(({ problem }) => problem.words))],
    SHARED_SHOWN,
  )}`;

/** The reason of a pass. It lists what the rehearsal did, so that the reader sees how much was tested. */
function describePass(
  { rehearsal, restarted = [], changedNothing, variant }: GateRun,
  shared: readonly Blamed[],
  { planned, retired }: { readonly planned: PlannedRehearsal; readonly retired: readonly string[] },
): string {
  const { downtime = [], kept = [], gone = [] } = rehearsal ?? {};
  const outages = downtime.map(({ workload, ms }) => `${formatMs(ms)} for ${workload}`);
  const sentence = (start: string, names: readonly string[] = []): readonly string[] =>
    names.length === 0 ? [] : [`${start} ${shortList(names)}`];
  const ended = [...new Set([...gone, ...restarted])].filter((name) => isExcepted(name, retired));
  const running = restarted.filter((name) => !ended.includes(name));
  const unchecked = planned.stores?.filter((system) => !kept.includes(system));
  return [
    changedNothing
      ? 'applying the candidate changed nothing on the running machines'
      : `applying the candidate restarted ${shortList(running) || 'nothing'}, with ${outages.length === 0 ? 'no downtime' : `a downtime of ${outages.join(', ')}`}`,
    ...(variant?.skipsRecovery ? [NO_RECOVERY] : []),
    ...sentence('After the power cut, all old data was found in', kept),
    ...sentence('Not shown: that old data survives in', unchecked),
    ...sentence('The baseline refused to be filled in', variant?.unfilled),
    ...sentence('Added:', rehearsal?.added),
    ...sentence('Retired:', ended),
    ...(shared.length === 0 ? [] : [describeShared(shared)]),
  ].join('. ');
}

const NO_RECOVERY =
  'The cluster does not recover from that step by itself, with or without the change';

/**
 * A rehearsal that fails ends the gate. An inconclusive one rules out a pass, and the samples may
 * still fail.
 */
export function withRehearsals(
  judgement: GateJudgement,
  results: readonly RehearsalResult[],
): GateJudgement {
  const first = (kind: Conclusion['kind']) => results.find((one) => one.kind === kind);
  const deciding =
    first('fail') ??
    (judgement.kind === 'fail' ? undefined : first('error')) ??
    (judgement.kind === 'pass' ? first('unknown') : undefined);
  if (deciding === undefined) {
    if (judgement.kind !== 'pass') return judgement;
    const passed = results.map(({ planned, because }) =>
      planned.isRollback ? 'The change can be rolled back' : `The rehearsal passed: ${because}`,
    );
    return { ...judgement, because: [judgement.because, ...new Set(passed)].join('. ') };
  }
  const { kind, because, next, evidence, planned } = deciding;
  const wayBack = kind === 'fail' ? 'the change cannot be rolled back' : 'the rollback';
  return {
    ...judgement,
    ...(kind !== 'unknown' && { isSure: true, needs: [] }),
    kind,
    code: 'rehearsal',
    because: `${planned.isRollback ? wayBack : 'the rehearsal of the release'}: ${because}`,
    next,
    evidence,
  };
}
