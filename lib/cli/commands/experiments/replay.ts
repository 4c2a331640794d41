import { join, relative } from 'node:path';
import { Command } from 'commander';
import { exitCodes } from '../../../judge/verdict/verdict.ts';
import { runScenario } from '../../../run/run-scenario.ts';
import { writeResultFile } from '../../../run/store/report-file.ts';
import { compareRuns } from '../../../tools/replay/compare-runs.ts';
import { currentSetUp, fullScenario } from '../../../tools/replay/current-set-up.ts';
import { differencesOf } from '../../../tools/replay/differences.ts';
import { findRun } from '../../../tools/replay/find-run.ts';
import { inexactIn } from '../../../tools/replay/inexact.ts';
import {
  type ReplayReport,
  replayOutlook,
  replayReport,
} from '../../../tools/replay/report/console.ts';
import { replayJson } from '../../../tools/replay/report/json.ts';
import { readStoredRun, type StoredRun } from '../../../tools/replay/stored-run.ts';
import { onInterruption } from '../../interruption.ts';
import { showTrial } from '../../terminal/show-trial.ts';

interface ReplayFlags {
  readonly dryRun?: true;
  readonly live: boolean;
  readonly reports: string;
  readonly json?: true;
}

/** `blackstart replay`: repeats a stored run and compares the two. */
export function replayCommand(exit: (code: number) => void): Command {
  return new Command('replay')
    .argument('<run>', 'the run: its folder, its folder name in --reports, or its id')
    .option(
      '--dry-run',
      'start nothing; show what has changed since and what cannot be repeated exactly',
    )
    .option('--reports <folder>', 'write the reports into this folder', 'reports')
    .option('--no-live', 'print plain lines instead of the live view')
    .option('--json', 'print the comparison as JSON')
    .addHelpText('after', EXAMPLES)
    .action(async (wanted: string, flags: ReplayFlags) => {
      const stored = await readStoredRun(findRun(wanted, flags.reports));
      const preview = outlookOf(stored);
      if (flags.dryRun === true) return print(preview, flags);
      console.error(replayOutlook(preview));
      const { report, code } = await replay(stored, preview, flags);
      print(report, flags);
      exit(code);
    });
}

const EXAMPLES = `
Examples:
  blackstart replay reports/latest              same schedule, seed and configuration
  blackstart replay 20261122-085258-dibw        select the run by its id
  blackstart replay reports/latest --dry-run    only show what has changed since

Exit codes, for the new run: 0 pass, 1 fail, 2 unknown, 3 error; 64 wrong usage.`;

function print(report: ReplayReport, { json }: ReplayFlags): void {
  console.log(json === true ? JSON.stringify(replayJson(report), null, 2) : replayReport(report));
}

/** The part of the report that is known before the run starts. */
function outlookOf(stored: StoredRun): ReplayReport {
  const { report, folder, seed, from } = stored;
  const { header } = report.history;
  return {
    scenario: header.scenario,
    seed,
    from,
    is: undefined,
    comparison: undefined,
    was: { run: header.run, startedAt: header.startedAt, folder },
    differences: differencesOf(header, currentSetUp(stored), 'known'),
    inexact: inexactIn(report.history, fullScenario(stored)),
  };
}

async function replay(
  stored: StoredRun,
  preview: ReplayReport,
  { live, reports }: ReplayFlags,
): Promise<{ readonly report: ReplayReport; readonly code: number }> {
  const { scenario, seed, asked } = stored;
  using interruption = onInterruption();
  const place = { scenario: 1, scenarios: 1, trial: 1, trials: 1 };
  await using trial = showTrial(scenario, { place, as: live ? 'live' : 'plain' });
  const { progress, confirm, watch } = trial;
  const { suites, config, profile, continues } = asked;
  const { report, folder } = await runScenario(scenario, {
    seed,
    suites,
    config,
    profile,
    continues,
    reports,
    progress,
    confirm,
    watch,
    signal: interruption.signal,
  });
  const { header } = report.history;
  const compared: ReplayReport = {
    ...preview,
    is: { run: header.run, folder: relative(process.cwd(), folder) || folder },
    differences: differencesOf(stored.report.history.header, header),
    comparison: compareRuns(stored.report, report),
  };
  writeResultFile(
    join(folder, 'replay.json'),
    `${JSON.stringify(replayJson(compared), null, 2)}\n`,
  );
  return { report: compared, code: exitCodes[report.verdict.kind] };
}
