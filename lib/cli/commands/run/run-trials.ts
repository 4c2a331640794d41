import { relative } from 'node:path';
import { recordInputs } from '../../../gate/prepare/record-inputs.ts';
import { storeAsBaseline } from '../../../gate/run/baseline-store.ts';
import { judgeTrialResults } from '../../../judge/statistics/judge-trials.ts';
import type { Report } from '../../../judge/verdict/report.ts';
import { exitCodes } from '../../../judge/verdict/verdict.ts';
import type { Scenario } from '../../../model/scenario/scenario.ts';
import { type EndedRun, endedRunOf, ending, scenarioList } from '../../../report/console/ending.ts';
import { concludeTrials, trialsReport } from '../../../report/console/trials.ts';
import { toConsole } from '../../../report/document/console.ts';
import type { Content } from '../../../report/document/document.ts';
import { jsonReport } from '../../../report/json.ts';
import type { Place } from '../../../report/live/state.ts';
import { consoleReport } from '../../../report/run/document.ts';
import { configured } from '../../../run/prepare-run.ts';
import type { RunResult } from '../../../run/report-run.ts';
import type { GroupDisplay } from '../../../run/run-group.ts';
import { type Job, runMany } from '../../../run/run-many.ts';
import { builtInPurposes } from '../../../run/selection/catalogue.ts';
import { runShardTrials, type ShardTrial } from '../../../tools/shards/commands/run.ts';
import { jobOf, scenarioParts } from '../../../tools/shards/job.ts';
import { openShard } from '../../../tools/shards/open-shard.ts';
import { type Interruption, onInterruption } from '../../interruption.ts';
import type { ContinueFlags } from '../../options/config.ts';
import type { ShardFlags } from '../../options/shards.ts';
import { choicesOf } from '../../options/versions.ts';
import { reportError } from '../../report-error.ts';
import { useColour } from '../../terminal/detect.ts';
import { printPage } from '../../terminal/print-page.ts';
import { coloured } from '../../terminal/printable.ts';
import { showGroup } from '../../terminal/show-group.ts';
import { type ShownTrial, showTrial } from '../../terminal/show-trial.ts';
import type { DryRunFlags } from './dry-run.ts';
import { slowHostIn } from './shared-host.ts';

export interface RunFlags extends DryRunFlags, ShardFlags, ContinueFlags {
  readonly trials: number;
  readonly keep?: true;
  readonly dryRun?: true;
  readonly live: boolean;
  readonly verbose?: true;
}

/** Runs the trials of `blackstart run`, or one shard of them. Returns the exit code. */
export async function runChosen(chosen: readonly Scenario[], flags: RunFlags): Promise<number> {
  using display = showRuns(flags);
  const trials = trialsOf(chosen, flags);
  const { shard } = flags;
  if (shard === undefined) {
    const code = await runAll(trials, display, flags);
    await recordInputs(() => chosen);
    return code;
  }
  const versions = choicesOf(flags);
  const job = jobOf({
    ...(await scenarioParts(
      chosen.map((one) => configured(one, { ...flags, versions })),
      flags,
    )),
    'number of trials': flags.trials,
    seed: flags.seed,
  });
  using open = openShard<readonly ShardTrial[]>({
    command: 'run',
    shard,
    job,
    reports: flags.reports,
  });
  return await runShardTrials(open, {
    shard,
    trials,
    run: (own, reports) => runTrials(own, display, { ...flags, reports }),
  });
}

interface Trial extends Job {
  readonly place: Place;
  readonly expectedToFail: readonly string[] | undefined;
}

/** All trials in order, grouped by scenario. */
function trialsOf(scenarios: readonly Scenario[], flags: RunFlags): readonly Trial[] {
  const { trials, seed, config, profile, suites } = flags;
  // With the user's files or versions, a failure of a built-in scenario is a finding about those.
  const isAsShipped =
    (profile ?? suites) === undefined &&
    Object.keys({ ...config, ...choicesOf(flags) }).length === 0;
  const purposes = isAsShipped ? builtInPurposes() : undefined;
  return scenarios.flatMap((scenario, index) =>
    Array.from({ length: trials }, (_, trial) => ({
      scenario,
      seed: seed === undefined ? undefined : seed + trial,
      place: { scenario: index + 1, scenarios: scenarios.length, trial: trial + 1, trials },
      expectedToFail:
        scenario.file === undefined ? purposes?.get(scenario.name)?.expectedToFail : undefined,
    })),
  );
}

interface Display extends Interruption {
  readonly showTrial: (trial: Trial) => ShownTrial;
  readonly showGroup: () => GroupDisplay;
}

/** Shows what is running. Ctrl-C ends the running trials and all later ones, and is confirmed in the newest view. */
function showRuns({ live }: RunFlags): Display {
  const as = live ? 'live' : 'plain';
  let newest: Pick<ShownTrial, 'note'> = { note: (text) => console.error(`\n${text}`) };
  const asNewest = <View extends typeof newest>(view: View): View => {
    newest = view;
    return view;
  };
  return {
    ...onInterruption((text) => newest.note(text)),
    showTrial: ({ scenario, place }) => asNewest(showTrial(scenario, { place, as })),
    showGroup: () => asNewest(showGroup(as)),
  };
}

/** Runs trials, side by side if possible, and prints their results in order. */
async function* runTrials(
  trials: readonly Trial[],
  display: Display,
  flags: RunFlags,
): AsyncGenerator<RunResult & { readonly job: Trial; readonly end: EndedRun }> {
  const { suites, config, profile, reports } = flags;
  const mayShare = flags.shard === undefined && !staysInTurn(flags, process.env);
  const outcomes = runMany(trials, {
    suites,
    config,
    profile,
    reports,
    versions: choicesOf(flags),
    continues: flags.continue,
    keep: flags.keep === true ? 'yes' : 'no',
    signal: display.signal,
    show: display.showTrial,
    sideBySide: mayShare ? { showGroup: display.showGroup, slowHostIn } : undefined,
  });
  for await (const outcome of outcomes) {
    if ('error' in outcome) throw outcome.error;
    const { job, report, note } = outcome;
    storeAsBaseline(job.scenario, report, reports);
    if (flags.json !== true) print(outcome, flags);
    if (note !== undefined) printerOf(flags)(`  ${job.scenario.name}: ${note}`);
    yield { ...outcome, end: endedRunOf(report, job.expectedToFail) };
  }
}

/**
 * Whether the runs must not share the host. Trials must be independent samples, a kept cluster goes on using the host,
 * and a fixed subnet holds only one cluster.
 */
export const staysInTurn = (
  { trials, keep, continue: continues }: Pick<RunFlags, 'trials' | 'keep' | 'continue'>,
  env: NodeJS.ProcessEnv,
): boolean =>
  trials > 1 || keep === true || continues === true || env['BLACKSTART_SUBNET'] !== undefined;

async function runAll(
  trials: readonly Trial[],
  display: Display,
  flags: RunFlags,
): Promise<number> {
  const reports: Report[] = [];
  const ended: EndedRun[] = [];
  const colour = useColour(flags.json ? process.stderr : process.stdout);
  const printEnd = (content: Content) =>
    printerOf(flags)(coloured(`\n${toConsole(content, { colour })}`));
  try {
    for await (const { job, report, end } of runTrials(trials, display, flags)) {
      reports.push(report);
      ended.push(end);
      if (flags.json !== true && flags.trials > 1 && job.place.trial === flags.trials)
        console.log(`\n${trialsReport(reports.slice(-flags.trials))}`);
    }
  } catch (error) {
    if (ended.length > 0) printEnd(scenarioList(ended));
    if (judgeTrialResults(ended).kind !== 'fail') throw error;
    // The error must not hide the failures before it.
    reportError(error, flags.json === true);
    return exitCodes.fail;
  }
  if (flags.json === true) console.log(JSON.stringify(reports.map(jsonReport), null, 2));
  const code = concludeTrials(reports, printerOf(flags));
  if (ended.length > 1) printEnd(ending(ended));
  return code;
}

/** With `--json`, standard output has nothing else. */
const printerOf = ({ json }: RunFlags) => (json ? console.error : console.log);

function print({ report, folder, files }: RunResult, { keep, verbose }: RunFlags): void {
  const here = (path: string) => relative(process.cwd(), path) || path;
  console.log(coloured(consoleReport(report, { colour: useColour(process.stdout), verbose })));
  printPage('report', files.html);
  if (verbose) console.log(`  history and logs: ${here(folder)}`);
  if (keep === true)
    console.log('  kept: the containers are still there; remove them with `blackstart clean`');
}
