import { join, relative } from 'node:path';
import { Command, Option } from 'commander';
import { withProfile } from '../../../clusters/config-files/profiles.ts';
import {
  assertConfigurable,
  type Configs,
  withConfig,
} from '../../../clusters/config-files/with-config.ts';
import { monotonicClock } from '../../../core/async/clock.ts';
import { UsageError } from '../../../core/errors/errors.ts';
import { makeFolder } from '../../../core/errors/write-errors.ts';
import { PROJECT_FILE } from '../../../core/user-files/project-file.ts';
import type { SurvivalPromise } from '../../../model/product/survival-promise.ts';
import type { Scenario } from '../../../model/scenario/scenario.ts';
import { isInShard, type Shard } from '../../../model/scenario/shard.ts';
import { newSeed } from '../../../run/run-id.ts';
import { inSeries, makeSeriesFolder, runMany } from '../../../run/run-many.ts';
import { saveScenario } from '../../../run/selection/save.ts';
import { writeResultFile } from '../../../run/store/report-file.ts';
import { headerOf } from '../../../scenario/header.ts';
import { type ExploreOptions, explore } from '../../../tools/search/explore.ts';
import { withUnpromisedMoves } from '../../../tools/search/moves.ts';
import {
  type ExplorationReport,
  exploredLine,
  exploreExitCode,
  exploreJson,
  exploreReport,
  rateOf,
} from '../../../tools/search/report/explore.ts';
import { searchSubject } from '../../../tools/search/subject.ts';
import {
  explorationVerdict,
  type ShardExploration,
} from '../../../tools/shards/commands/explore.ts';
import { jobOf, scenarioParts } from '../../../tools/shards/job.ts';
import { openShard } from '../../../tools/shards/open-shard.ts';
import { configOption, profileOption } from '../../options/config.ts';
import { timeSpan, wholeNumber } from '../../options/numbers.ts';
import { runOn, type ShardFlags, withShardOptions } from '../../options/shards.ts';
import { showInterruptible } from '../../terminal/activity.ts';

interface ExploreFlags extends ShardFlags {
  readonly dryRun?: true;
  readonly for: number;
  readonly seed?: number;
  readonly keepGoing?: true;
  readonly beyond?: true;
  readonly config: Configs;
  readonly profile?: string;
  readonly suites?: string;
  readonly reports: string;
  readonly json?: true;
}

/** `blackstart explore`: searches for the faults and the moments at which a cluster fails. */
export function exploreCommand(exit: (code: number) => void): Command {
  const command = new Command('explore')
    .argument(
      '[topology]',
      'a topology name, or a scenario or file whose topology and workloads are used',
      PROJECT_FILE,
    )
    .addOption(
      new Option('--for <time>', 'time budget; no run is started that would exceed it')
        .argParser(timeSpan)
        .default(30 * 60_000, '30m'),
    )
    .option(
      '--seed <number>',
      'seed for the random choices of the search and its runs',
      wholeNumber,
    )
    .option('--keep-going', 'go on after a finding, until the time is over')
    .option('--beyond', 'also inject faults that the topology is not designed to survive')
    .addOption(configOption())
    .addOption(profileOption())
    .option('--suites <folder>', 'look up scenario names in the TypeScript files of this folder')
    .option('--reports <folder>', 'write scenario files and reports into this folder', 'reports')
    .option('--dry-run', 'with --on: start nothing; print what would be submitted')
    .option('--json', 'print the result as JSON')
    .addHelpText('after', EXAMPLES)
    .action(async (name: string, flags: ExploreFlags, own: Command) => {
      const promised = await searchSubject(name, flags.suites);
      const promise = flags.beyond === true ? withUnpromisedMoves(promised) : promised;
      const scenario = usableScenario(promise, flags);
      if (flags.on !== undefined) return exit(await runOn(own));
      if (flags.dryRun === true)
        throw new UsageError('--dry-run: expected --on as well, found none', {
          hint: 'Add --on, or remove --dry-run.',
        });
      const { shard } = flags;
      if (shard !== undefined)
        return exit(await exploreShard({ name, promise, scenario }, { ...flags, shard }));
      const report = await exploration({ name, promise }, flags, {
        folder: makeSeriesFolder('explore', flags.reports),
      });
      const json = JSON.stringify(exploreJson(report), null, 2);
      writeResultFile(join(report.folder, 'explore.json'), `${json}\n`);
      console.log(flags.json === true ? json : exploreReport(report));
      exit(exploreExitCode(report));
    });
  return withShardOptions(command);
}

const EXAMPLES = `
Examples:
  blackstart explore --keep-going                   search the project of blackstart.yaml for 30 minutes
  blackstart explore galera --for 10m --seed 7      stop at the first finding
  blackstart explore control-plane --profile kolla  with Kolla-Ansible's configuration
  blackstart explore galera --config galera=my-change --for 1h
  blackstart explore incident.yaml                  use this file's topology and workloads
  blackstart explore redis-sentinel --beyond        include faults that it need not survive

Every finding is saved as a scenario file. docs/reference/investigation.md lists the faults for each topology.
Exit codes: 0 no finding, 1 a finding, 2 unknown, 3 error, 64 wrong usage.`;

interface Subject {
  readonly name: string;
  readonly promise: SurvivalPromise;
}

interface Where extends Pick<ExploreOptions, 'isOwn' | 'done' | 'onRun'> {
  readonly folder: string;
}

async function exploration(
  { name, promise }: Subject,
  flags: ExploreFlags,
  { folder, onRun, ...share }: Where,
): Promise<ExplorationReport> {
  const { seed = newSeed(), config, profile } = flags;
  const limit = flags.beyond === true ? 'beyond' : 'promised';
  using activity = showInterruptible();
  const { progress, confirm, signal } = activity;
  const schedules = relative(process.cwd(), join(folder, 'schedules'));
  makeFolder(schedules);
  const result = await explore({
    promise,
    seed,
    signal,
    ...share,
    afterFinding: flags.keepGoing === true ? 'continue' : 'stop',
    forMs: flags.for,
    clock: monotonicClock,
    run: (attempts) =>
      runMany(attempts, {
        ...inSeries(folder),
        config,
        profile,
        progress,
        confirm,
        signal,
        recordsRenames: true,
        onStart: ({ purpose }) => progress(purpose),
        saveAs: ({ made, scenario }) =>
          made && {
            path: join(schedules, `${scenario.name}.yaml`),
            remarks: [`Schedule ${made.index + 1} of a search; its own seed is ${made.seed}.`],
          },
      }),
    save: ({ finding, scenario, seed: own }) => {
      const file = relative(process.cwd(), join(folder, `${scenario.name}.yaml`));
      const remarks = [
        finding.because.replaceAll(/\s+/g, ' '),
        `This scenario ${rateOf(finding)}.`,
      ];
      if (!saveScenario(file, scenario, remarks)) return {};
      const run = { run: '', seed: own, startedAt: 0, versions: {}, config, profile };
      return { file, replay: headerOf({ ...scenario, file }, run).replay };
    },
    onRun: (explored, tried) => {
      progress(exploredLine(explored));
      onRun?.(explored, tried);
    },
  });
  const { machines, atOnce, without, topology } = promise;
  return {
    ...result,
    topology: topology.name,
    seed,
    machines,
    atOnce,
    limit,
    without,
    folder: relative(process.cwd(), folder) || folder,
    again: repeatCommand(name, flags, seed),
  };
}

/** Each shard has the whole time budget, and takes every nth schedule. */
async function exploreShard(
  subject: Subject & { readonly scenario: Scenario },
  flags: ExploreFlags & { readonly shard: Shard },
): Promise<number> {
  const { shard, reports, seed } = flags;
  const { moves } = subject.promise;
  const job = jobOf({
    ...(await scenarioParts([subject.scenario], flags)),
    seed,
    'time budget': flags.for,
    '--beyond': flags.beyond && 'given',
    '--keep-going': flags.keepGoing && 'given',
  });
  using open = openShard<ShardExploration>({ command: 'explore', shard, job, reports });
  const earlier = open.earlier?.runs.filter(({ verdict }) => verdict !== 'error') ?? [];
  const [runs, tried] = [[...earlier], [...(open.earlier?.tried ?? [])]];
  const own = await exploration(subject, flags, {
    folder: open.folder,
    isOwn: (index) => isInShard(shard, index),
    done: earlier.map(({ index }) => index),
    onRun: (run, more) => {
      runs.push(run);
      tried.push(...more);
      open.save({ moves, runs, tried });
    },
  });
  if (flags.json !== true) console.log(exploreReport(own));
  const { runs: _, coverage: __, ...report } = own;
  return open.finish(explorationVerdict({ ...report, runs }), { moves, runs, tried, report });
}

/** A scenario without faults, with the user's files. Rejects wrong usage before any folder is created. */
function usableScenario(
  { topology, workloads }: SurvivalPromise,
  { config, profile }: Pick<ExploreFlags, 'config' | 'profile'>,
): Scenario {
  const scenario = {
    name: topology.name,
    title: '',
    topology,
    workloads,
    schedule: [],
    expect: [],
  };
  assertConfigurable([scenario], config);
  return withConfig(profile === undefined ? scenario : withProfile(scenario, profile), config);
}

const repeatCommand = (name: string, flags: ExploreFlags, seed: number): string =>
  [
    `blackstart explore ${name} --for ${flags.for / 1_000}s --seed ${seed}`,
    ...(flags.keepGoing === true ? ['--keep-going'] : []),
    ...(flags.beyond === true ? ['--beyond'] : []),
    ...(flags.suites === undefined ? [] : [`--suites ${flags.suites}`]),
    ...(flags.profile === undefined ? [] : [`--profile ${flags.profile}`]),
    ...Object.entries(flags.config).map(([system, folder]) => `--config ${system}=${folder}`),
  ].join(' ');
