import { join, relative } from 'node:path';
import { Command } from 'commander';
import { ownFiles } from '../../../configuration/files.ts';
import { readLayer } from '../../../configuration/read/read-layer.ts';
import { UsageError } from '../../../core/errors/errors.ts';
import { formatMs } from '../../../core/text/duration.ts';
import { shellQuote } from '../../../core/text/shell-quote.ts';
import {
  type CompareOptions,
  compareConfigurations,
} from '../../../gate/compare-configurations.ts';
import { type Baseline, readBaseline } from '../../../gate/diff/arms.ts';
import { defaultMargin } from '../../../gate/plan/margin.ts';
import { prepareGate } from '../../../gate/prepare/files-gate.ts';
import { prepareOptionsGate } from '../../../gate/prepare/options-gate.ts';
import type { GateJudgement } from '../../../gate/verdict/judgement.ts';
import type { Outcome } from '../../../gate/verdict/outcome.ts';
import { formatSubject } from '../../../judge/verdict/format-subject.ts';
import type { Scenario } from '../../../model/scenario/scenario.ts';
import { configurationOf } from '../../../run/recording/configuration.ts';
import { writeConfigFolder, writeResultFile } from '../../../run/store/report-file.ts';
import { advise } from '../../../tools/advice/advise.ts';
import { inconclusiveReasonOf, measuredOutages } from '../../../tools/advice/outages.ts';
import { adviceConsole, adviceHtml } from '../../../tools/advice/report/document.ts';
import { adviceJson } from '../../../tools/advice/report/json.ts';
import {
  type AdviceTestResult,
  type WrittenAdvice,
  writeAdvice,
} from '../../../tools/advice/write-advice.ts';
import { fullScenario } from '../../../tools/replay/current-set-up.ts';
import { findRun } from '../../../tools/replay/find-run.ts';
import { readStoredRun, type StoredRun } from '../../../tools/replay/stored-run.ts';
import { atLeastOne } from '../../options/numbers.ts';
import { printPage } from '../../terminal/print-page.ts';
import { withProgress } from './gate-output.ts';

interface AdviseFlags {
  readonly prove?: true;
  readonly trials: number;
  readonly reports: string;
  readonly json?: true;
}

/** `blackstart advise`: suggests settings that would shorten the outages of a run. */
export function adviseCommand(): Command {
  return new Command('advise')
    .argument('<run>', 'the run: its folder, its folder name in --reports, or its id')
    .option('--prove', 'test each change with the gate, and keep those that recover faster')
    .option(
      '--trials <number>',
      'maximum number of samples of a fault for each change',
      atLeastOne,
      10,
    )
    .option('--reports <folder>', 'folder in which to find the run', 'reports')
    .option('--json', 'print the advice as JSON')
    .addHelpText('after', EXAMPLES)
    .action(async (wanted: string, flags: AdviseFlags) => {
      const stored = await readStoredRun(findRun(wanted, flags.reports));
      const scenario = fullScenario(stored);
      assertSameFiles(stored, configurationOf(scenario.topology).versions);
      const outages = measuredOutages(stored.report);
      if (outages.length === 0) assertConclusive(stored);
      const below = join(stored.folder, 'advice');
      const configured = (one: Scenario) => fullScenario({ ...stored, scenario: one });
      const found = advise({ scenario: stored.scenario, configured, outages });
      const written = writeAdvice(found, stored.scenario, below);
      const advice = flags.prove ? await proven(written, stored, below, flags.trials) : written;
      const { run } = stored.report.history.header;
      const report = {
        run,
        scenario: scenario.name,
        outages,
        inconclusiveReason: inconclusiveReasonOf(stored.report),
        advice,
      };
      const page = join(stored.folder, 'advice.html');
      writeResultFile(page, adviceHtml(report, stored.folder));
      if (flags.json === true) return console.log(JSON.stringify(adviceJson(report), null, 2));
      console.log(`${adviceConsole(report)}\n`);
      printPage('page', page);
    });
}

const EXAMPLES = `
Examples:
  blackstart advise reports/latest            suggest up to three changes; starts nothing
  blackstart advise reports/latest --prove    test each with the gate (minutes per change)`;

/** Rejects a run without a pass or fail verdict. Finding no outages in it proves nothing. */
function assertConclusive({ report: { verdict, history } }: StoredRun): void {
  if (verdict.kind === 'pass' || verdict.kind === 'fail') return;
  throw new UsageError(
    `expected a run with measured outages, found ${verdict.kind}: ${verdict.because}`,
    {
      hint: `Fix the cause, repeat the run, and use advise on the new run: ${history.header.replay}`,
    },
  );
}

/**
 * Rejects a run whose configuration files have changed since. A run stores no copy of them, and
 * advice based on other files would not explain its results.
 */
function assertSameFiles({ report }: StoredRun, today: Readonly<Record<string, string>>): void {
  const { versions, replay } = report.history.header;
  const changed = Object.keys(versions).filter(
    (name) => name.startsWith('configuration ') && versions[name] !== today[name],
  );
  if (changed.length === 0) return;
  throw new UsageError(
    `expected the configuration files that the run used, found a changed ${changed.join(', ')}`,
    {
      hint: `Repeat the run with the current files, and use advise on the new run: ${replay}`,
    },
  );
}

const proven = (
  all: readonly WrittenAdvice[],
  stored: StoredRun,
  below: string,
  pairs: number,
): Promise<readonly WrittenAdvice[]> =>
  withProgress(async ({ board: _, ...display }) => {
    const tried: WrittenAdvice[] = [];
    for (const advice of all) {
      display.progress(`change ${tried.length + 1} of ${all.length}: ${advice.setting}`);
      const proven = await proveAdvice(advice, stored, { ...display, below, pairs });
      display.signal.throwIfAborted();
      tried.push({ ...advice, proven });
    }
    return tried;
  });

interface ProveOptions extends CompareOptions {
  readonly pairs: number;
  /** The folder in which the advice is stored. */
  readonly below: string;
}

/**
 * Runs the gate on one suggested change, with the run's files as baseline and the run's scenario.
 */
async function proveAdvice(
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
  const outcomes = report.runs.flatMap((run) => [run, ...run.samples]);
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
