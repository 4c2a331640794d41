import { products } from '../../systems/index.ts';
import type { GatePlan } from '../plan/plan.ts';
import type { GateTrial } from '../run/trial.ts';
import type { Conclusion } from './gate-judgement.ts';
import { isUnformed, type Regression, regressionsIn } from './regressions.ts';
import { stayedAway } from './stayed-away.ts';

/**
 * What a few runs decide, whatever the times show; undefined if they decide nothing. A broken harness says nothing about
 * either arm. A candidate with a sure regression fails, even if the baseline has other problems. Nothing can be compared
 * with a baseline that does not run or is not steady.
 */
export function fewRuns(
  trials: readonly GateTrial[],
  { hasSlip = false }: Pick<GatePlan, 'hasSlip'> = {},
): Conclusion | undefined {
  return (
    brokenHarness(trials) ??
    skipped(trials) ??
    (hasSlip ? undefined : ofOtherVersion(trials)) ??
    candidateFails(trials) ??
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

function candidateFails(trials: readonly GateTrial[]): Conclusion | undefined {
  for (const trial of trials.filter(({ arm }) => arm === 'candidate')) {
    const words = refusal(trial, trials);
    if (words !== undefined) return failed(trial.scenario, words, [trial]);
  }
  for (const scenario of scenariosOf(trials)) {
    const sure = [...regressionsIn(trials, scenario), stayedAway(trials, scenario)].find(
      (one) => one?.isSure,
    );
    if (sure !== undefined) return failed(scenario, sure.words, sure.runs);
  }
  return undefined;
}

const failed = (scenario: string, words: string, runs: readonly GateTrial[]): Conclusion => ({
  kind: 'fail',
  because: `${scenario}: ${words}`,
  next: 'Look at the run that shows it, and do it again with its line.',
  evidence: runs.map((trial) => ({ trial, words })),
});

const scenariosOf = (trials: readonly GateTrial[]): readonly string[] => [
  ...new Set(trials.map(({ scenario }) => scenario)),
];

/** Only where the baseline's own run was none of that kind. */
export function refusal(trial: GateTrial, trials: readonly GateTrial[]): string | undefined {
  if (trial.error?.code !== REFUSED || baselinesOf(trial, trials).every(isBroken)) return undefined;
  return `under the candidate ${trial.error.message}`;
}

/** The sure loss of acknowledged writes that a run of the candidate shows, in words. */
export const newLoss = (trial: GateTrial, trials: readonly GateTrial[]): string | undefined =>
  sureOf('loss', trials, trial.scenario).find(({ runs }) => runs.includes(trial))?.words;

/** The candidate's runs that did not form; none if that may be chance. */
export const neverForms = (trials: readonly GateTrial[], scenario: string): readonly GateTrial[] =>
  sureOf('not formed', trials, scenario).flatMap(({ runs }) => runs);

/** The candidate's runs that were not steady; none if that may be chance. */
export const neverSteady = (trials: readonly GateTrial[], scenario: string): readonly GateTrial[] =>
  sureOf('not steady', trials, scenario).flatMap(({ runs }) => runs);

const sureOf = (kind: Regression['kind'], trials: readonly GateTrial[], scenario: string) =>
  regressionsIn(trials, scenario).filter((one) => one.kind === kind && one.isSure);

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
