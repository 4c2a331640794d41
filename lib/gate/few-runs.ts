import type { TrialFinding } from '../statistics/trial-findings.ts';
import { products } from '../systems/index.ts';
import { aboutOf, isSame } from './claims.ts';
import { farMoreLost } from './far-more-lost.ts';
import type { Conclusion } from './gate-judgement.ts';
import { mayBeChance } from './may-be-chance.ts';
import type { GatePlan } from './plan.ts';
import type { PredictedTime } from './predicted-times.ts';
import { stayedAway } from './stayed-away.ts';
import type { GateTrial } from './trial.ts';
import { violationsOf } from './violations.ts';

/**
 * What single runs decide, whatever others show; undefined where none does. A harness that broke says
 * nothing of anybody; a candidate that breaks an expectation fails, also where the baseline is no good
 * in other ways; and with a baseline that does not run, or is not steady, nothing can be compared.
 */
export function fewRuns(
  trials: readonly GateTrial[],
  predictions: readonly PredictedTime[] = [],
  { hasSlip = false }: Pick<GatePlan, 'hasSlip'> = {},
): Conclusion | undefined {
  return (
    brokenHarness(trials) ??
    skipped(trials) ??
    (hasSlip ? undefined : ofOtherVersion(trials)) ??
    candidateFails(trials, predictions) ??
    badBaseline(trials)
  );
}

/** The product refuses its files, or what they say: no failure of the harness. */
const REFUSED = 'SERVICE_ENDED';
/** It started, and did not become a cluster in time. */
const NOT_FORMED = 'TIMEOUT';

function brokenHarness(trials: readonly GateTrial[]): Conclusion | undefined {
  const broken = trials.find(
    ({ verdict, error }) =>
      verdict === 'error' && error?.code !== REFUSED && error?.code !== NOT_FORMED,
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
  predictions: readonly PredictedTime[],
): Conclusion | undefined {
  for (const trial of trials.filter(({ arm }) => arm === 'candidate')) {
    const failure = refusal(trial, trials) ?? newLoss(trial, trials);
    if (failure !== undefined) return failed(trial.scenario, failure, [trial]);
  }
  for (const scenario of scenariosOf(trials)) {
    const unformed = neverForms(trials, scenario);
    if (unformed.length > 0) return failed(scenario, unformedWords(unformed), unformed);
    const unsteady = neverSteady(trials, scenario);
    if (unsteady.length > 0) return failed(scenario, unsteadyWords(unsteady), unsteady);
    const away = stayedAway(trials, scenario);
    if (away?.isSure) return failed(scenario, away.words, away.runs);
    const more = farMoreLost(trials, scenario);
    if (more !== undefined) return failed(scenario, more.words, more.runs);
    const own = trials.filter((trial) => trial.scenario === scenario);
    const violation = violationsOf('candidate', own, scenario).find(
      (one) => !mayBeChance(one, own, predictions),
    );
    if (violation === undefined) continue;
    return failed(scenario, `under the candidate ${violation.words}`, violation.runs);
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

/** Where losses are expected of no configuration, one that only the candidate has is enough. */
export function newLoss(trial: GateTrial, trials: readonly GateTrial[]): string | undefined {
  const lost = lossIn(trial);
  if (lost === undefined) return undefined;
  const known = baselinesOf(trial, trials).filter(({ findings }) =>
    findings.some((one) => isSame(one, lost) && one.span !== undefined),
  );
  if (known.length === 0 || known.some((other) => lossIn(other) !== undefined)) return undefined;
  const { note } = lost.finding;
  const runs = `${known.length} ${known.length === 1 ? 'run' : 'runs'} of the baseline`;
  return `${aboutOf(lost)}${lost.span?.atLeast.toLocaleString('en')} acknowledged writes are lost under the candidate, and none in ${runs}${note === '' ? '' : ` (${note})`}`;
}

const lossIn = ({ findings }: GateTrial): TrialFinding | undefined =>
  findings.find(({ measure, span }) => measure.name === 'lost-writes' && (span?.atLeast ?? 0) > 0);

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

/** A machine that is busy for a minute may make one run late, whatever is configured; not twice one arm alone. */
const TIMES = 2;

/** The candidate's runs that went wrong in a way, where the baseline's did not as often; none where that may be chance. */
function oftenerThanBefore(
  trials: readonly GateTrial[],
  scenario: string,
  isWrong: (trial: GateTrial) => boolean,
): readonly GateTrial[] {
  const wrong = trials.filter((trial) => trial.scenario === scenario && isWrong(trial));
  const own = wrong.filter(({ arm }) => arm === 'candidate');
  return own.length - (wrong.length - own.length) >= TIMES ? own : [];
}

/** It started, and became no cluster. */
export const isUnformed = ({ error }: GateTrial): boolean => error?.code === NOT_FORMED;

export const neverForms = (trials: readonly GateTrial[], scenario: string) =>
  oftenerThanBefore(trials, scenario, isUnformed);

const unformedWords = (runs: readonly GateTrial[]): string =>
  `the candidate did not form in ${runs.length} runs: ${runs[0]?.error?.message}`;

/** It became a cluster, and was not well under what it is usually asked. */
export const isUnsteady = ({ steady }: GateTrial): boolean => steady === 'no';

export const neverSteady = (trials: readonly GateTrial[], scenario: string) =>
  oftenerThanBefore(trials, scenario, isUnsteady);

const unsteadyWords = (runs: readonly GateTrial[]): string =>
  `the candidate was not well under its usual load in ${runs.length} runs, before anything was harmed: ${runs[0]?.because}`;

/** One such run proves nothing, and a candidate that has one does not pass. */
export function notFormed(trials: readonly GateTrial[]): Conclusion | undefined {
  const open = trials.find(isUnformed);
  if (open === undefined) return undefined;
  return {
    kind: 'unknown',
    because: `${open.scenario}: the ${open.arm} did not form: ${open.error?.message}`,
    next: 'Look at the services’ logs in the folder of that run.',
    evidence: [{ trial: open, words: open.because }],
  };
}

const baselinesOf = ({ scenario }: GateTrial, trials: readonly GateTrial[]) =>
  trials.filter((other) => other.arm === 'baseline' && other.scenario === scenario);

const isBroken = ({ error }: GateTrial): boolean => error !== undefined;

const nameOf = ({ scenario, arm, pair }: GateTrial): string =>
  `${scenario}, ${arm}, pair ${pair + 1}`;
