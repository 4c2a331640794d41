import { writeFileSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { Command, Option } from 'commander';
import { UsageError } from '../core/errors.ts';
import { exitCodes } from '../core/verdict.ts';
import { assertConfigurable, parseConfig } from '../core/with-config.ts';
import { namedScenarios } from '../harness/named-scenarios.ts';
import { makeFolder } from '../harness/record-run.ts';
import { newRunId, newSeed } from '../harness/run-id.ts';
import type { Asked } from '../replay/parse-replay.ts';
import { fullScenario } from '../replay/todays-set-up.ts';
import { planSweep, type SweepOptions, type SweepPlan } from '../sweep/plan-sweep.ts';
import { planConsole, sweepConsole } from '../sweep/report/console.ts';
import { sweepHtml } from '../sweep/report/html.ts';
import { planJson, sweepJson } from '../sweep/report/json.ts';
import { runSweep } from '../sweep/run-sweep.ts';
import { type SweepReport, sweepReport } from '../sweep/sweep-report.ts';
import { showActivity } from './activity.ts';
import { onInterruption } from './interruption.ts';
import { atLeastOne, wholeNumber } from './numbers.ts';
import { timeSpan } from './time-span.ts';

interface SweepFlags extends Omit<SweepOptions, 'seed'>, Omit<Asked, 'scenario'> {
  readonly seed?: number;
  readonly reports: string;
  readonly dryRun?: true;
  readonly json?: true;
}

/** `blackstart sweep`: one blow at moments spread over the period of a timer. */
export function sweepCommand(exit: (code: number) => void): Command {
  return new Command('sweep')
    .argument('<scenario>', 'a name as `blackstart list` shows it, or a file')
    .option('--moments <number>', 'how many, spread evenly over the period', atLeastOne, 6)
    .option('--trials <number>', 'runs at each moment', atLeastOne, 2)
    .option('--blow <number>', 'which one, of a scenario with several; it falls alone', atLeastOne)
    .option('--timer <name>', 'whose period; by default one that the blow meets')
    .addOption(
      new Option('--period <time>', 'a time to spread it over, in place of a timer')
        .argParser(timeSpan)
        .conflicts('timer'),
    )
    .option('--seed <number>', 'of the first run, and of the order of moments', wholeNumber)
    .option('--config <system=folder>', 'its files on top of that system’s own', parseConfig, {})
    .option('--profile <name>', 'a folder of fixtures/profiles on top, a folder a system in it')
    .option('--suites <folder>', 'take scenarios from this folder')
    .option('--reports <folder>', 'write the reports below this folder', 'reports')
    .option('--dry-run', 'start nothing: print the timer, its period and the number of runs')
    .option('--json', 'print the results as JSON')
    .addHelpText('after', EXAMPLES)
    .action(async (name: string, flags: SweepFlags) => {
      const plan = await planned(name, flags);
      if (flags.json !== true) console.log(planConsole(plan));
      else if (flags.dryRun) console.log(JSON.stringify(planJson(plan), null, 2));
      if (flags.dryRun) return;
      const folder = resolve(flags.reports, `sweep-${newRunId(new Date())}`);
      const report = await swept(plan, folder, flags);
      const [json, page] = [JSON.stringify(sweepJson(report), null, 2), join(folder, 'sweep.html')];
      writeFileSync(join(folder, 'sweep.json'), `${json}\n`);
      writeFileSync(page, sweepHtml(report, folder));
      console.log(
        flags.json ? json : `${sweepConsole(report)}\n  page: ${relative(process.cwd(), page)}`,
      );
      exit(exitCodes[report.verdict]);
    });
}

const EXAMPLES = `
Examples:
  blackstart sweep edge-haproxy-killed            what the moment costs, between two checks
  blackstart sweep redis-black-start              when data goes, between two flushes
  blackstart sweep incident.yaml --blow 2 --period 5s --dry-run`;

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

async function swept(
  plan: SweepPlan,
  folder: string,
  { config, profile, suites }: SweepFlags,
): Promise<SweepReport> {
  makeFolder(folder);
  using interruption = onInterruption((words) => console.error(`\n${words}`));
  using activity = showActivity();
  const { progress, warn: note, confirm } = activity;
  const { signal } = interruption;
  return sweepReport(
    plan,
    await runSweep(plan, folder, { config, profile, suites, progress, note, confirm, signal }),
  );
}
