import { products } from '../../systems/index.ts';
import type { GatePlan } from '../plan/plan.ts';
import type { GateTrial } from '../run/trial.ts';
import type { Conclusion } from './gate-judgement.ts';
import { runsOf } from './groups.ts';
import { isUnformed, type Regression } from './regressions.ts';
import { stayedAway } from './stayed-away.ts';

/**
 * What a few runs decide, whatever the times show; undefined if they decide nothing. A broken harness says nothing about
 * either arm. A candidate with a sure regression fails, even if the baseline has other problems. Nothing can be compared
 * with a baseline that does not run or is not steady.
 */
export function fewRuns(
  trials: readonly GateTrial[],
  { hasSlip = false }: Pick<GatePlan, 'hasSlip'>,
  regressions: readonly Regression[],
): Conclusion | undefined {
  return (
    brokenHarness(trials) ??
    skipped(trials) ??
    (hasSlip ? undefined : ofOtherVersion(trials)) ??
    candidateFails(trials, regressions) ??
    badBaseline(trials)
  );
}

/** The product refuses its files, or what they say: no failure of the harness. */
const REFUSED = 'SERVICE_ENDED';

function brokenHarness(trials: readonly GateTrial[]): Conclusion | undefined {
  const broken = trials.find(
    (trial) => trial.verdict === 'error' && trial.error?.code !== REFUSED && !isUnformed(trial),
  );
  if (broken === undefined) return undefined;
  return {
    kind: 'error',
    because: `${nameOf(broken)}: ${broken.error?.message ?? broken.because}`,
    next: 'Nothing is said about the candidate: run the gate again.',
    evidence: [{ trial: broken, words: broken.because }],
  };
}

function skipped(trials: readonly GateTrial[]): Conclusion | undefined {
  const open = trials.find(({ verdict }) => verdict === 'skipped');
  if (open === undefined) return undefined;
  return {
    kind: 'unknown',
    because: `${open.scenario} can't be run here: ${open.because}`,
    next: '`blackstart doctor` names what this host lacks, and the cure.',
    evidence: [{ trial: open, words: open.because }],
  };
}

/** What this version does not start with says nothing of how it behaves under another one. */
function ofOtherVersion(trials: readonly GateTrial[]): Conclusion | undefined {
  for (const trial of trials.filter(({ arm }) => arm === 'candidate')) {
    const words = refusal(trial, trials);
    const setting = words === undefined ? undefined : unknownSettingIn(words);
    if (words === undefined || setting === undefined) continue;
    return {
      kind: 'unknown',
      because: `the version that is tested here has no setting '${setting}': the file is of another version, or it is misspelt (${trial.scenario}: ${words})`,
      next: 'If your version has it, leave it out here. If not, nothing starts with it there either.',
      evidence: [{ trial, words }],
    };
  }
  return undefined;
}

const unknownSettingIn = (words: string): string | undefined =>
  products.flatMap(({ unknownSetting }) => unknownSetting?.exec(words)?.[1] ?? [])[0];

function candidateFails(
  trials: readonly GateTrial[],
  regressions: readonly Regression[],
): Conclusion | undefined {
  for (const trial of trials.filter(({ arm }) => arm === 'candidate')) {
    const words = refusal(trial, trials);
    if (words !== undefined) return failed(`${trial.scenario}: ${words}`, [trial]);
  }
  const sure = regressions.find(({ isSure }) => isSure);
  if (sure !== undefined) return failed(sure.words, runsOf(sure.outcomes, trials));
  for (const [scenario, runs] of Map.groupBy(trials, (trial) => trial.scenario)) {
    const away = stayedAway(runs);
    if (away?.isSure) return failed(`${scenario}: ${away.words}`, away.runs);
  }
  return undefined;
}

const failed = (words: string, runs: readonly GateTrial[]): Conclusion => ({
  kind: 'fail',
  because: words,
  next: 'Look at the run that shows it, and do it again with its line.',
  evidence: runs.map((trial) => ({ trial, words })),
});

/** Only where the baseline's own run was none of that kind. */
export function refusal(trial: GateTrial, trials: readonly GateTrial[]): string | undefined {
  if (trial.error?.code !== REFUSED || baselinesOf(trial, trials).every(isBroken)) return undefined;
  return `under the candidate ${trial.error.message}`;
}

function badBaseline(trials: readonly GateTrial[]): Conclusion | undefined {
  const own = trials.filter(({ arm }) => arm === 'baseline');
  const broken = own.find(({ error }) => error !== undefined);
  if (broken !== undefined) {
    const words = broken.error?.message ?? broken.because;
    return noBaseline(`the baseline itself does not run: ${broken.scenario}: ${words}`, [broken]);
  }
  const unsteady = own.find(({ pair, steady }) => pair === 0 && steady !== 'yes');
  if (unsteady === undefined) return undefined;
  const words = `the baseline is not steady before anything is harmed: ${unsteady.scenario}`;
  return noBaseline(`${words}: ${unsteady.because}`, [unsteady]);
}

const noBaseline = (because: string, runs: readonly GateTrial[]): Conclusion => ({
  kind: 'unknown',
  because,
  next: 'Nothing can be held against it: correct the baseline, or choose other scenarios.',
  evidence: runs.map((trial) => ({ trial, words: trial.because })),
});

const baselinesOf = ({ scenario }: GateTrial, trials: readonly GateTrial[]) =>
  trials.filter((other) => other.arm === 'baseline' && other.scenario === scenario);

const isBroken = ({ error }: GateTrial): boolean => error !== undefined;

const nameOf = ({ scenario, arm, pair }: GateTrial): string =>
  `${scenario}, ${arm}, pair ${pair + 1}`;
