import type { TrialFinding } from '../statistics/trial-findings.ts';
import { aboutOf, isSame } from './claims.ts';
import type { GateTrial } from './trial.ts';

/**
 * So much more is another kind of loss: a row that was on its way, or all that was not flushed. Where both lose alike,
 * evenly spread between nothing and a maximum, two runs of one lie this far above two of the other in 2 of 1,000 gates.
 */
const TIMES = 10;
const RUNS = 2;

export interface FarMoreLost {
  readonly words: string;
  readonly runs: readonly GateTrial[];
}

/** Losses of the candidate beside which those of the baseline are nothing; undefined where there are none. */
export function farMoreLost(
  trials: readonly GateTrial[],
  scenario: string,
): FarMoreLost | undefined {
  const own = trials.filter((trial) => trial.scenario === scenario);
  const kinds = own.flatMap(({ findings }) =>
    findings.filter(({ measure }) => measure.name === 'lost-writes'),
  );
  for (const kind of kinds) {
    const of = (arm: GateTrial['arm']) =>
      own.filter((trial) => trial.arm === arm).flatMap((trial) => lossOf(trial, kind) ?? []);
    const baseline = of('baseline');
    const most = Math.max(...baseline.map(({ atMost }) => atMost));
    const more = of('candidate').filter(({ atLeast }) => atLeast > TIMES * most);
    if (baseline.length < RUNS || more.length < RUNS || most === 0) continue;
    const lost = more.map(({ atLeast }) => atLeast.toLocaleString('en')).join(' and ');
    return {
      words: `${aboutOf(kind)}${lost} acknowledged writes are lost under the candidate, and at most ${most.toLocaleString('en')} in ${baseline.length} runs of the baseline`,
      runs: more.map(({ trial }) => trial),
    };
  }
  return undefined;
}

function lossOf(trial: GateTrial, kind: TrialFinding) {
  const span = trial.findings.find((one) => isSame(one, kind))?.span;
  return span && { trial, ...span };
}
