import type { TrialFinding } from '../../statistics/trial-findings.ts';
import type { GateTrial } from '../run/trial.ts';
import { aboutOf, isSame, keyOf, labelOf } from './assertions.ts';
import { isMoreFrequent, mayBeChance, type Tally, tallyOf } from './may-be-chance.ts';
import { failedUnder, failuresOf, violationsOf } from './violations.ts';

/** A loss or an outage that is more frequent under the candidate. It rules out a pass, and fails once it is sure. */
export interface Regression {
  readonly kind: 'loss' | 'not formed' | 'not steady' | 'assertion';
  readonly scenario: string;
  /** What happened, and in how many runs of each arm. */
  readonly words: string;
  readonly runs: readonly GateTrial[];
  /** Whether chance is an unlikely explanation. */
  readonly isSure: boolean;
}

/** The regressions in the runs of one scenario, losses first. */
export function regressionsIn(
  trials: readonly GateTrial[],
  scenario: string,
): readonly Regression[] {
  const own = trials.filter((trial) => trial.scenario === scenario);
  const all = [...losses(own), notFormed(own), notSteady(own), ...assertions(own, scenario)];
  return all
    .filter(({ tally }) => isMoreFrequent(tally))
    .map(({ kind, tally, what, detail }) => {
      const { baseline, candidate, runs } = tally;
      const counts = `in ${candidate.events} of ${candidate.n} runs of the candidate, and in ${baseline.events} of ${baseline.n} of the baseline`;
      const words = `${what} ${counts}${detail ? `: ${detail}` : ''}`;
      return { kind, scenario, words, runs, isSure: !mayBeChance(tally) };
    });
}

/** A sentence about the acknowledged writes that the baseline loses; undefined if it lost none. */
export function baselineLosses(trials: readonly GateTrial[]): string | undefined {
  const own = trials.filter(({ arm }) => arm === 'baseline');
  const losing = [...Map.groupBy(own, ({ scenario }) => scenario)].flatMap(([scenario, runs]) => {
    const lost = runs.flatMap((run) => {
      const spans = run.findings.filter(isLoss).flatMap(({ span }) => span ?? []);
      return spans.length === 0 ? [] : [spans.reduce((sum, { atLeast }) => sum + atLeast, 0)];
    });
    const count = lost.filter((writes) => writes > 0).length;
    if (count === 0) return [];
    return `in ${count} of ${lost.length} runs of ${scenario} (up to ${formatCount(Math.max(...lost))} in a run)`;
  });
  if (losing.length === 0) return undefined;
  return `The baseline loses acknowledged writes without the change: ${losing.join(', ')}`;
}

/** The cluster started, and did not form in time. */
export const isUnformed = ({ error }: GateTrial): boolean => error?.code === 'TIMEOUT';

/** The cluster formed, and was not steady under its usual load. */
export const isUnsteady = ({ steady }: GateTrial): boolean => steady === 'no';

interface Problem {
  readonly kind: Regression['kind'];
  readonly tally: Tally;
  readonly what: string;
  /** From the first run of the candidate that has it. */
  readonly detail: string | undefined;
}

/** A loss this many times the baseline's largest has another cause: all that was not flushed, not one write in flight. */
const FAR_MORE = 10;

/** Lost writes count whether or not the scenario has an assertion about them. */
function losses(trials: readonly GateTrial[]): readonly Problem[] {
  const found = trials.flatMap(({ findings }) => findings.filter(isLoss));
  const subjects = new Map(found.map((one) => [labelOf(one), one]));
  return [...subjects.values()].flatMap((subject) => {
    const lossIn = ({ findings }: GateTrial) => findings.find((one) => isSame(one, subject));
    const above = (writes: number, what: string): Problem => {
      const tally = tallyOf(trials, (trial) => {
        const span = lossIn(trial)?.span;
        return span && span.atLeast > writes;
      });
      const [first] = tally.runs.map(lossIn);
      const note = first?.finding.note ? ` (${first.finding.note})` : '';
      const detail = `${formatCount(first?.span?.atLeast ?? 0)} in the first${note}`;
      return { kind: 'loss', tally, what: `${aboutOf(subject)}${what}`, detail };
    };
    const baseline = trials.filter(({ arm }) => arm === 'baseline');
    const limit = FAR_MORE * Math.max(0, ...baseline.map((one) => lossIn(one)?.span?.atMost ?? 0));
    const any = above(0, 'acknowledged writes are lost');
    if (limit === 0) return [any];
    return [above(limit, `more than ${formatCount(limit)} acknowledged writes are lost`), any];
  });
}

const isLoss = ({ measure }: TrialFinding): boolean => measure.name === 'lost-writes';

const formatCount = (count: number): string => count.toLocaleString('en');

function notFormed(trials: readonly GateTrial[]): Problem {
  const tally = tallyOf(trials, isUnformed);
  const detail = tally.runs[0]?.error?.message;
  return { kind: 'not formed', tally, what: 'the cluster did not form', detail };
}

function notSteady(trials: readonly GateTrial[]): Problem {
  const tally = tallyOf(trials, (trial) =>
    trial.steady === 'slow host' ? undefined : isUnsteady(trial),
  );
  const what = 'the cluster was not steady before the first fault';
  return { kind: 'not steady', tally, what, detail: tally.runs[0]?.because };
}

/** If the baseline exceeds a time limit too, the times are compared, and a few more failures do not rule out a pass. */
function assertions(trials: readonly GateTrial[], scenario: string): readonly Problem[] {
  const ofBaseline = violationsOf('baseline', trials, scenario).map(({ claim }) => keyOf(claim));
  return failedUnder('candidate', trials).flatMap(({ claim, words }): readonly Problem[] => {
    const tally = failuresOf(claim, trials);
    const isCompared = claim.measure.kind !== 'safety' && ofBaseline.includes(keyOf(claim));
    if (isCompared && mayBeChance(tally)) return [];
    return [{ kind: 'assertion', tally, what: 'an assertion fails', detail: words }];
  });
}
