import { join, relative } from 'node:path';
import { Command } from 'commander';
import { UsageError } from '../../../core/errors/errors.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { advise } from '../../../features/advice/advise.ts';
import { inconclusiveReasonOf, measuredOutages } from '../../../features/advice/outages.ts';
import { adviceConsole } from '../../../features/advice/report/console.ts';
import { adviceHtml } from '../../../features/advice/report/html.ts';
import { adviceJson } from '../../../features/advice/report/json.ts';
import { type WrittenAdvice, writeAdvice } from '../../../features/advice/write-advice.ts';
import { fullScenario } from '../../../features/replay/current-set-up.ts';
import { findRun } from '../../../features/replay/find-run.ts';
import { readStoredRun, type StoredRun } from '../../../features/replay/stored-run.ts';
import { configurationOf } from '../../../run/recording/configuration.ts';
import { writeReportFile } from '../../../run/store/report-file.ts';
import { onInterruption } from '../../interruption.ts';
import { atLeastOne } from '../../options/numbers.ts';
import { showActivity } from '../../terminal/activity.ts';
import { proveAdvice } from './prove-advice.ts';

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
      writeReportFile(page, adviceHtml(report, stored.folder));
      if (flags.json === true) console.log(JSON.stringify(adviceJson(report), null, 2));
      else console.log(`${adviceConsole(report)}\n\n  page: ${relative(process.cwd(), page)}`);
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

async function proven(
  all: readonly WrittenAdvice[],
  stored: StoredRun,
  below: string,
  pairs: number,
): Promise<readonly WrittenAdvice[]> {
  using interruption = onInterruption();
  using activity = showActivity();
  const { progress, warn, confirm } = activity;
  const options = { progress, warn, confirm, signal: interruption.signal, below, pairs };
  const tried: WrittenAdvice[] = [];
  for (const advice of all) {
    progress(`change ${tried.length + 1} of ${all.length}: ${advice.setting}`);
    tried.push({ ...advice, proven: await proveAdvice(advice, stored, options) });
  }
  return tried;
}
