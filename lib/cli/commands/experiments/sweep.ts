import { join } from 'node:path';
import { Command, Option } from 'commander';
import { assertConfigurable } from '../../../clusters/config-files/with-config.ts';
import { UsageError } from '../../../core/errors/errors.ts';
import { exitCodes } from '../../../judge/verdict/verdict.ts';
import { newSeed } from '../../../run/run-id.ts';
import { makeSeriesFolder } from '../../../run/run-many.ts';
import { namedScenarios } from '../../../run/selection/from-arguments.ts';
import { writeResultFile } from '../../../run/store/report-file.ts';
import { fullScenario } from '../../../tools/replay/current-set-up.ts';
import type { RunArguments } from '../../../tools/replay/stored-run.ts';
import { planSweep, type SweepOptions, type SweepPlan } from '../../../tools/sweep/plan.ts';
import { planConsole, sweepConsole, sweepHtml } from '../../../tools/sweep/report/document.ts';
import { planJson, sweepJson } from '../../../tools/sweep/report/json.ts';
import { type SweepReport, sweepReport } from '../../../tools/sweep/report/report.ts';
import { runSweep } from '../../../tools/sweep/run.ts';
import { configOption, profileOption } from '../../options/config.ts';
import { atLeastOne, timeSpan, wholeNumber } from '../../options/numbers.ts';
import { showInterruptible } from '../../terminal/activity.ts';
import { printPage } from '../../terminal/print-page.ts';

interface SweepFlags extends Omit<SweepOptions, 'seed'>, Omit<RunArguments, 'scenario'> {
  readonly seed?: number;
  readonly reports: string;
  readonly dryRun?: true;
  readonly json?: true;
}

/** `blackstart sweep`: injects one fault at times spread over the period of a timer. */
export function sweepCommand(exit: (code: number) => void): Command {
  return new Command('sweep')
    .argument('<scenario>', 'a name from `blackstart list`, or a scenario file')
    .option(
      '--moments <number>',
      'number of injection times, spread evenly over the period',
      atLeastOne,
      6,
    )
    .option('--trials <number>', 'number of runs for each injection time', atLeastOne, 2)
    .option(
      '--fault <number>',
      'which fault of the scenario to inject; the others are left out',
      atLeastOne,
    )
    .option(
      '--timer <name>',
      'the timer whose period is swept (default: one that affects the fault)',
    )
    .addOption(
      new Option('--period <time>', 'sweep this period instead of a timer’s')
        .argParser(timeSpan)
        .conflicts('timer'),
    )
    .option(
      '--seed <number>',
      'seed of the first run, and for the order of the injection times',
      wholeNumber,
    )
    .addOption(configOption())
    .addOption(profileOption())
    .option('--suites <folder>', 'look up scenario names in the TypeScript files of this folder')
    .option('--reports <folder>', 'write the reports into this folder', 'reports')
    .option('--dry-run', 'start nothing; print the timer, its period and the number of runs')
    .option('--json', 'print the results as JSON')
    .addHelpText('after', EXAMPLES)
    .action(async (name: string, flags: SweepFlags) => {
      const plan = await planned(name, flags);
      if (flags.json !== true) console.log(planConsole(plan));
      else if (flags.dryRun) console.log(JSON.stringify(planJson(plan), null, 2));
      if (flags.dryRun) return;
      const folder = makeSeriesFolder('sweep', flags.reports);
      const report = await runAndReport(plan, folder, flags);
      const [json, page] = [JSON.stringify(sweepJson(report), null, 2), join(folder, 'sweep.html')];
      writeResultFile(join(folder, 'sweep.json'), `${json}\n`);
      writeResultFile(page, sweepHtml(report, folder));
      console.log(flags.json ? json : sweepConsole(report));
      if (!flags.json) printPage('page', page);
      exit(exitCodes[report.verdict]);
    });
}

const EXAMPLES = `
Examples:
  blackstart sweep edge-haproxy-killed            downtime by time between two health checks
  blackstart sweep redis-black-start              data loss by time between two flushes
  blackstart sweep incident.yaml --fault 2 --period 5s --dry-run`;

async function planned(name: string, flags: SweepFlags): Promise<SweepPlan> {
  const [scenario, ...more] = await namedScenarios([name], flags.suites);
  if (scenario === undefined || more.length > 0) {
    throw new UsageError(`${name}: expected one scenario, found ${more.length + 1}`, {
      hint: 'Name one file of that folder.',
    });
  }
  assertConfigurable([scenario], flags.config);
  const { topology } = fullScenario({ scenario, asked: { ...flags, scenario: name } });
  return planSweep(scenario, topology, { ...flags, seed: flags.seed ?? newSeed() });
}

async function runAndReport(
  plan: SweepPlan,
  folder: string,
  { config, profile, suites }: SweepFlags,
): Promise<SweepReport> {
  using activity = showInterruptible();
  const { progress, warn: note, confirm, signal } = activity;
  const options = { config, profile, suites, progress, note, confirm, signal };
  return sweepReport(plan, await runSweep(plan, folder, options));
}
