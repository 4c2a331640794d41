import { join, relative } from 'node:path';
import { ownFiles } from '../../../configuration/files.ts';
import { readLayer } from '../../../configuration/read/read-layer.ts';
import { formatMs } from '../../../core/text/duration.ts';
import { shellQuote } from '../../../core/text/shell-quote.ts';
import { formatSubject } from '../../../core/verdict/format-subject.ts';
import type { AdviceTestResult, WrittenAdvice } from '../../../features/advice/write-advice.ts';
import {
  type CompareOptions,
  compareConfigurations,
} from '../../../features/gate/compare-configurations.ts';
import { type Baseline, readBaseline } from '../../../features/gate/diff/baseline.ts';
import { defaultMargin } from '../../../features/gate/plan/margin.ts';
import { prepareGate } from '../../../features/gate/prepare/files-gate.ts';
import { prepareOptionsGate } from '../../../features/gate/prepare/options-gate.ts';
import type { GateJudgement } from '../../../features/gate/verdict/judgement.ts';
import type { Outcome } from '../../../features/gate/verdict/outcome.ts';
import { fullScenario } from '../../../features/replay/current-set-up.ts';
import type { StoredRun } from '../../../features/replay/stored-run.ts';
import { writeConfigFolder } from '../../../run/store/report-file.ts';

export interface ProveOptions extends CompareOptions {
  readonly pairs: number;
  /** The folder in which the advice is stored. */
  readonly below: string;
}

/**
 * Runs the gate on one suggested change, with the run's files as baseline and the run's scenario.
 */
export async function proveAdvice(
  advice: WrittenAdvice,
  stored: StoredRun,
  { pairs, below, ...options }: ProveOptions,
): Promise<AdviceTestResult> {
  const { scenario, seed, asked, folder } = stored;
  const { profile, config, suites } = asked;
  const plan = {
    scenarios: [scenario],
    seed,
    pairs,
    margin: defaultMargin,
    budgetMs: undefined,
    reports: below,
    again: `blackstart advise ${shellQuote(relative(process.cwd(), folder))} --prove --trials ${pairs}`,
  };
  const prepared =
    advice.options === undefined
      ? prepareGate({
          ...plan,
          baseline: baselineOf(stored, below),
          candidate: readLayer('the advice', advice.folder),
        })
      : prepareOptionsGate({
          ...plan,
          profile,
          config,
          settings: { topology: advice.options },
          candidate: advice.folder,
        });
  // The gate normally stops once a change is no worse, but advice must be shown to be faster.
  const goesOn = (judgement: GateJudgement): boolean => fasterIn(judgement).length === 0;
  const { report, files } = await compareConfigurations(prepared, { ...options, suites, goesOn });
  const outcomes = report.trials.flatMap((trial) => [trial, ...trial.samples]);
  return { ...adviceOutcome(report.judgement, outcomes), page: files.html };
}

/** Builds the gate's baseline. The gate takes one folder for all systems; a run takes one each. */
function baselineOf(stored: StoredRun, below: string): Baseline {
  const { config, profile } = stored.asked;
  if (Object.keys(config).length === 0) return readBaseline(profile);
  return readBaseline(writeConfigFolder(join(below, 'today'), ownFiles(fullScenario(stored))));
}

/**
 * Whether the gate's result confirms the advice. Passing is not enough: the change must be faster,
 * and must lose no writes even if the baseline does.
 */
export function adviceOutcome(
  { kind, because, comparisons }: Pick<GateJudgement, 'kind' | 'because' | 'comparisons'>,
  outcomes: readonly Pick<Outcome, 'arm' | 'findings'>[],
): Omit<AdviceTestResult, 'page'> {
  if (kind !== 'pass')
    return { holds: false, because: `the gate’s verdict is ${kind}: ${because}` };
  // A finding without a workload only means that nothing writes.
  const loss = outcomes
    .flatMap(({ arm, findings }) => (arm === 'candidate' ? findings : []))
    .filter(({ measure, subject }) => measure.name === 'lost-writes' && subject.workload)
    .find(({ span }) => span?.atMost !== 0);
  if (loss !== undefined) {
    const found =
      loss.span === undefined ? `unknown: ${loss.caution}` : `at least ${loss.span.atLeast}`;
    return {
      holds: false,
      because: `expected no lost write of ${loss.subject.workload} with this change, found ${found}`,
    };
  }
  const faster = fasterIn({ comparisons });
  return faster.length === 0
    ? { holds: false, because: 'the gate passes it, but no outage is shown to be shorter' }
    : { holds: true, because: `${faster.join(', ')} (95 %); the gate passes it` };
}

const fasterIn = ({ comparisons }: Pick<GateJudgement, 'comparisons'>): readonly string[] =>
  comparisons.flatMap(({ measure, subject, interval }) =>
    measure.name === 'rto.all' && interval !== undefined && interval.atMost < 0
      ? `${formatSubject(subject)} is at least ${formatMs(-interval.atMost)} shorter`
      : [],
  );
