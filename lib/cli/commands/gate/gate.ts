import { Command, Option } from 'commander';
import { UsageError } from '../../../core/errors/errors.ts';
import { VerdictWithoutRuns } from '../../../gate/diff/verdict-without-runs.ts';
import {
  defaultMargin,
  formatMargin,
  parseMargin,
  screeningMargin,
} from '../../../gate/plan/margin.ts';
import { AMPLE_PAIRS, DEFAULT_BUDGET_MS, UNLIMITED_PAIRS } from '../../../gate/plan/plan.ts';
import { candidateScenarios } from '../../../gate/prepare/project-arms.ts';
import { atLeastOne, timeSpan, wholeNumber } from '../../options/numbers.ts';
import { runOn, withShardOptions } from '../../options/shards.ts';
import { withVersionOptions } from '../../options/versions.ts';
import { gateFiles } from './gate-files.ts';
import { gateMutations } from './gate-mutations.ts';
import {
  type CandidateFlags,
  endInterrupted,
  endWithoutRuns,
  formats,
  type GateFlags,
  givenVersions,
  whilePreparing,
} from './gate-output.ts';
import { gateProject } from './gate-project.ts';
import { inShard } from './gate-steps.ts';

/** `blackstart gate`: checks whether a configuration change is safe, before it is merged. */
export function gateCommand(exit: (code: number) => void): Command {
  const command = new Command('gate')
    .option(
      '--candidate <folder>',
      'the changed files (docs/reference/gate-files.md#recognized-file-names), or your own project with its blackstart.yaml (default: this folder, if it has one)',
    )
    .option(
      '--baseline <folder|profile|revision>',
      'the current files: a folder, or a built-in profile (hardened, kolla). They are applied on top of Blackstart’s default configuration. For your own project: a folder or a git revision',
    )
    .option(
      '--accept <glob|setting...>',
      'accept changes to these files or settings even though no run tests them. For your own project, `shared` accepts the inputs that both versions use, and of which this host has no record',
    )
    .option('--rollback', 'for your own project: also test that the change can be rolled back')
    .option(
      '--topology <name>',
      'run the gate’s scenarios for this topology (default: those for the changed systems)',
    )
    .option(
      '--scenario <name|file...>',
      'run only these scenarios: names, YAML or JSON files, file#name, or folders of such files',
    )
    .option(
      '--thorough',
      'repeat every fault until the samples prove the margin (default: one sample of each fault, and more on a suspicion; shards are always thorough)',
    )
    .option(
      '--trials <number>',
      `maximum number of times that each fault is injected, with each configuration (default: as many as needed; ${AMPLE_PAIRS} with shards)`,
      atLeastOne,
    )
    .option(
      '--budget <time>',
      `time budget, such as 30m; no fault is injected after it (default: ${DEFAULT_BUDGET_MS / 60_000}m; none with --trials or shards)`,
      timeSpan,
    )
    .option(
      '--margin <margin>',
      `extra downtime that is still accepted: a share of the baseline’s, and a time; the larger one applies (default: ${formatMargin(defaultMargin)}; without --thorough, more for a time far below its limit)`,
      parseMargin,
    )
    .option(
      '--seed <number>',
      'seed of the first run with each configuration; later runs count up from it',
      wholeNumber,
    )
    .option('--suites <folder>', 'look up scenario names in the TypeScript files of this folder')
    .option('--reports <folder>', 'write the reports into this folder', 'reports')
    .option(
      '--dry-run',
      'start no cluster; show the differences, the syntax checks and the predicted effect',
    )
    .option('--json', 'print the result as JSON')
    .addOption(
      new Option('--format <name>', 'print the result in this format')
        .choices(Object.keys(formats))
        .conflicts('json'),
    )
    .addHelpText('after', EXAMPLES)
    .action(async (given: GivenFlags, own: Command) => exit(await gate(given, own)));
  withShardOptions(withVersionOptions(withVersionOptions(command, 'baseline'), 'candidate'));
  return withMutationOptions(command);
}

const withMutationOptions = (command: Command): Command =>
  command
    .optionsGroup('Options that test the gate itself:')
    .addOption(
      new Option(
        '--mutations [folder]',
        'test the gate itself with example changes (mutations) that are known to be harmful or harmless',
      ).conflicts([
        'candidate',
        'baseline',
        'candidateVersion',
        'baselineVersion',
        'accept',
        'rollback',
        'topology',
        'scenario',
      ]),
    )
    .option('--only <name...>', 'with --mutations: run only these changes')
    .option('--system <name...>', 'with --mutations: run only the changes of these systems')
    .option(
      '--results <file>',
      'with --mutations: store results here, so that a later call can resume',
      RESULTS,
    )
    .option('--table-only', 'with --mutations: print the stored results and run nothing');

type GivenFlags = Omit<GateFlags, 'trials' | 'thorough' | 'margin'> & Partial<GateFlags>;

/** Chooses the kind of gate, and runs it. Resolves to the exit code. */
async function gate(given: GivenFlags, command: Command): Promise<number> {
  // Shards do not see each other's samples, so they divide a fixed number.
  const isShared = (given.shard ?? given.on) !== undefined;
  const { trials = isShared ? AMPLE_PAIRS : UNLIMITED_PAIRS, thorough = isShared } = given;
  const { margin = thorough ? defaultMargin : screeningMargin } = given;
  const flags = { ...given, trials, thorough, margin };
  const { mutations, only, system, tableOnly } = flags;
  if (mutations !== undefined) return gateMutations({ ...flags, mutations });
  if ((only ?? system ?? tableOnly) !== undefined) {
    throw new UsageError(ONLY_MUTATIONS, { hint: 'Add --mutations, or remove these options.' });
  }
  const format = flags.json === true ? 'json' : (flags.format ?? 'console');
  const all = { ...flags, format };
  return gateCandidate(all, command).catch((error: unknown) => endInterrupted(error, all));
}

async function gateCandidate(flags: CandidateFlags, command: Command): Promise<number> {
  const { candidate } = flags;
  const versions = givenVersions(flags);
  const hasVersion = Object.values(versions).some((choices) => Object.keys(choices).length > 0);
  const scenarios =
    hasVersion && candidate === undefined
      ? []
      : await whilePreparing(() => candidateScenarios(candidate ?? '.', flags.baseline));
  if (scenarios instanceof VerdictWithoutRuns) {
    const own = await inShard(flags, () => ({ candidate: 'rejected by its platform' }));
    return endWithoutRuns({ result: scenarios, syntax: [] }, own);
  }
  const isProject = scenarios.length > 0;
  if (isProject && hasVersion)
    throw new UsageError(NO_VERSIONS, {
      hint: 'Change the version in its own files, and gate that change.',
    });
  if (!isProject && flags.rollback)
    throw new UsageError('gate: expected --rollback only for your own project', {
      hint: 'Run `blackstart init` in your Compose or Ansible project, and gate that.',
    });
  if (!isProject && candidate === undefined) assertVersionAlone(flags);
  if (flags.on !== undefined) return runOn(command);
  return isProject ? gateProject(scenarios, flags) : gateFiles(flags);
}

/** Without files, the candidate is a version, and something must say of which system. */
function assertVersionAlone(flags: GateFlags): void {
  const { '': unnamed, ...named } = givenVersions(flags).candidate;
  if (unnamed === undefined && Object.keys(named).length === 0)
    throw new UsageError(NO_CANDIDATE, { hint: CANDIDATE_HINT });
  if (unnamed === undefined || (flags.topology ?? flags.scenario) !== undefined) return;
  throw new UsageError(
    `gate: expected --topology or --scenario for the version ${unnamed}, found neither`,
    {
      hint: 'For example blackstart gate --topology galera --candidate-version 11.8.',
    },
  );
}

const NO_VERSIONS = 'gate: expected no version or image option for your own project';

const RESULTS = 'reports/mutations.jsonl';

const ONLY_MUTATIONS =
  'gate: expected --only, --system and --table-only to be used only with --mutations';
const NO_CANDIDATE =
  'gate: expected --candidate <folder>, --candidate-version or --mutations, found none';
const CANDIDATE_HINT =
  'Give the folder with the changed files; docs/reference/gate-files.md describes its layout. For your own project, run `blackstart init` first.';

const EXAMPLES = `
Examples:
  blackstart gate --baseline origin/main                 compare the project in this folder
  blackstart gate --candidate my-change                  compare with Blackstart's default files
  blackstart gate --topology galera --candidate-version 11.8
                                                         compare two versions of the product
  blackstart gate --baseline hardened --candidate my-change --topology control-plane
  blackstart gate --baseline production --candidate my-change --budget 30m
  blackstart gate --baseline today --candidate new --accept 'etc/ssl/**' bind-address
  blackstart gate --candidate my-change --scenario galera-kill galera-black-start --trials 4
  blackstart gate --candidate /etc/mysql --dry-run       show how deployed files are interpreted
  blackstart gate --candidate my-change --format markdown > comment.md
  blackstart gate --mutations --system redis --budget 30m   test the gate itself

The candidate folder holds files under their usual names (haproxy.cfg, redis.conf, *.cnf), or one
folder for each system. The gate runs as many clusters at once as this host has room for.
Do not put other load on the host meanwhile.

Exit codes: 0 no worse, 1 worse, 2 unknown, 3 error, 64 wrong usage.
Exit codes with --dry-run:
  0  no problem was found in the files; the change has not been tested on a cluster
  1  the files alone show a regression: a product does not start, it listens on an unreachable address,
     or acknowledged writes may be lost
  2  a changed file or setting is one that no run can test; review it, and see --accept`;
