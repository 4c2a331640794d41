import { join, relative } from 'node:path';
import { Command, Option } from 'commander';
import { assertConfigurable, type Configs } from '../../../clusters/config-files/with-config.ts';
import { UsageError } from '../../../core/errors/errors.ts';
import { newSeed } from '../../../run/run-id.ts';
import { inSeries, makeSeriesFolder, runMany } from '../../../run/run-many.ts';
import { saveScenario } from '../../../run/selection/save.ts';
import { writeResultFile } from '../../../run/store/report-file.ts';
import { readScenario } from '../../../scenario/files/read-scenario.ts';
import { headerOf } from '../../../scenario/header.ts';
import { findRun } from '../../../tools/replay/find-run.ts';
import { readStoredRun } from '../../../tools/replay/stored-run.ts';
import { once, parseRepeats, type Repeats } from '../../../tools/search/repeats.ts';
import {
  type ShrinkReport,
  shrinkJson,
  shrinkReport,
  stepLine,
} from '../../../tools/search/report/shrink.ts';
import { type ShrinkOptions, shrink } from '../../../tools/search/shrink.ts';
import { violationIn } from '../../../tools/search/violation.ts';
import { configOption, profileOption } from '../../options/config.ts';
import { wholeNumber } from '../../options/numbers.ts';
import { showInterruptible } from '../../terminal/activity.ts';

interface ShrinkFlags {
  readonly repeat: Repeats;
  readonly seed?: number;
  readonly config: Configs;
  readonly profile?: string;
  readonly output?: string;
  readonly reports: string;
  readonly json?: true;
}

/** `blackstart shrink`: reduces a failing scenario to the smallest one that still fails. */
export function shrinkCommand(exit: (code: number) => void): Command {
  return new Command('shrink')
    .argument(
      '<run|file>',
      'a failed run (its folder, or its folder name in --reports), or a scenario file',
    )
    .addOption(
      new Option(
        '--repeat <k/n>',
        'a scenario counts as failing if k of n runs fail; k alone means k/k',
      )
        .argParser(parseRepeats)
        .default(once, '1/1'),
    )
    .option('--seed <number>', 'seed for a scenario file; a run uses its own seed', wholeNumber)
    .addOption(configOption())
    .addOption(profileOption())
    .option('--output <file>', 'write the smallest scenario to this file')
    .option('--reports <folder>', 'write scenario files and reports into this folder', 'reports')
    .option('--json', 'print the result as JSON')
    .addHelpText('after', EXAMPLES)
    .action(async (wanted: string, flags: ShrinkFlags) => {
      const report = await shrunk(await subjectOf(wanted, flags), flags);
      const json = JSON.stringify(shrinkJson(report), null, 2);
      writeResultFile(join(report.folder, 'shrink.json'), `${json}\n`);
      console.log(flags.json === true ? json : shrinkReport(report));
      exit(report.outcome === 'shrunk' ? 0 : 2);
    });
}

const EXAMPLES = `
Examples:
  blackstart shrink reports/latest                    use the run's seed, profile and configuration
  blackstart shrink reports/latest --repeat 1/3       for a rare failure: try up to three times
  blackstart shrink incident.yaml --seed 7 --output smallest.yaml

Exit codes: 0 shrunk, 2 it did not fail again, 3 error, 64 wrong usage.`;

/** The scenario to shrink, and the options to run it with. */
interface Subject extends Pick<ShrinkOptions, 'scenario' | 'seed' | 'violation'> {
  readonly config: Configs;
  readonly profile?: string | undefined;
}

async function subjectOf(wanted: string, flags: ShrinkFlags): Promise<Subject> {
  if (/\.(ya?ml|json)$/.test(wanted)) {
    const { seed = newSeed(), config, profile } = flags;
    const scenario = readScenario(wanted);
    assertConfigurable([scenario], config);
    return { scenario, seed, config, profile };
  }
  const folder = findRun(wanted, flags.reports);
  const { report, scenario, seed, asked } = await readStoredRun(folder);
  const violation = violationIn(report);
  if (violation === undefined) {
    throw new UsageError(
      `${wanted}: expected a run that failed, found one with the verdict ${report.verdict.kind}: ${report.verdict.because}`,
      { hint: 'Only a failed run can be shrunk; blackstart replay repeats this one.' },
    );
  }
  const config = { ...asked.config, ...flags.config };
  return { scenario, seed, violation, config, profile: flags.profile ?? asked.profile };
}

async function shrunk(subject: Subject, flags: ShrinkFlags): Promise<ShrinkReport> {
  const { scenario, seed, violation, config, profile } = subject;
  if (scenario.schedule.length === 0) {
    throw new UsageError(`${scenario.name}: expected at least one fault, found none`, {
      hint: 'There is nothing to drop or to shorten.',
    });
  }
  using activity = showInterruptible();
  const { progress, confirm, signal } = activity;
  const folder = makeSeriesFolder('shrink', flags.reports);
  const path = flags.output ?? join(folder, 'smallest.yaml');
  let isKept = false;
  const result = await shrink({
    scenario,
    seed,
    violation,
    repeats: flags.repeat,
    run: (jobs) =>
      runMany(jobs, { ...inSeries(folder), config, profile, progress, confirm, signal }),
    onStep: (step) => progress(stepLine(step)),
    // Save each step, so that the smallest scenario so far survives an interruption.
    onSmaller: (smaller) => {
      isKept = saveScenario(path, smaller, [`Shrunk from ${scenario.name}, seed ${seed}.`]);
    },
  });
  const file = isKept ? relative(process.cwd(), path) : undefined;
  const named = file === undefined ? result.scenario : { ...result.scenario, file };
  const { replay } = headerOf(named, {
    run: '',
    seed,
    startedAt: 0,
    versions: {},
    config,
    profile,
  });
  return {
    ...result,
    repeats: flags.repeat,
    seed,
    before: scenario.schedule,
    file,
    replay,
    folder: relative(process.cwd(), folder) || folder,
  };
}
