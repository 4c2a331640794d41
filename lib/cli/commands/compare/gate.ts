import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative, resolve } from 'node:path';
import { Command, Option } from 'commander';
import { UsageError } from '../../../core/errors/errors.ts';
import type { Sandbox } from '../../../core/product/syntax-checker.ts';
import { shellQuote } from '../../../core/text/shell-quote.ts';
import {
  type CompareOptions,
  compareConfigurations,
} from '../../../gate/compare-configurations.ts';
import { describeNotJudged } from '../../../gate/diff/summary.ts';
import { checkSyntax } from '../../../gate/diff/syntax/check.ts';
import type { SyntaxCheck } from '../../../gate/diff/syntax/result.ts';
import { refusedSyntax, VerdictWithoutRuns } from '../../../gate/diff/verdict-without-runs.ts';
import { expectedMs } from '../../../gate/plan/expected-time.ts';
import { withExtraSets } from '../../../gate/plan/extra-sets.ts';
import {
  defaultMargin,
  formatMargin,
  type Margin,
  parseMargin,
} from '../../../gate/plan/margin.ts';
import { DEFAULT_PAIRS } from '../../../gate/plan/plan.ts';
import { gateScenarios, loadGateSets } from '../../../gate/plan/scenario-sets.ts';
import { type PreparedGate, prepareGate } from '../../../gate/prepare/files-gate.ts';
import {
  knownRegressions,
  versionSpecificProblems,
} from '../../../gate/prepare/known-regressions.ts';
import { type Folders, readFolders } from '../../../gate/prepare/read-folders.ts';
import { untestableRegression } from '../../../gate/prepare/untestable-regression.ts';
import { gateConsole } from '../../../gate/report/console.ts';
import { gateHtml } from '../../../gate/report/html.ts';
import { gateExitCodes, gateJson } from '../../../gate/report/json.ts';
import { gateMarkdown } from '../../../gate/report/markdown.ts';
import { previewReport } from '../../../gate/report/preview.ts';
import type { GateReport } from '../../../gate/report/report.ts';
import {
  type FilesVerdict,
  filesVerdict,
  writeFilesVerdict,
} from '../../../gate/report/without-runs.ts';
import { sandboxIfReady, sandboxWithSetUp } from '../../../runner/preflight/sandboxes.ts';
import { announceRun, STEP_SUMMARY } from '../../../runner/reports/announce.ts';
import { newRunId, newSeed } from '../../../runner/run-id.ts';
import { onInterruption } from '../../interruption.ts';
import { atLeastOne, wholeNumber } from '../../options/numbers.ts';
import { timeSpan } from '../../options/time-span.ts';
import { showActivity } from '../../terminal/activity.ts';
import { useColour } from '../../terminal/colour.ts';
import { gateMutations } from './gate-mutations.ts';

interface GateFlags {
  readonly baseline?: string;
  readonly candidate?: string;
  readonly accept?: readonly string[];
  readonly mutations?: string | true;
  readonly only?: readonly string[];
  readonly system?: readonly string[];
  readonly results: string;
  readonly tableOnly?: true;
  readonly topology?: string;
  readonly scenario?: readonly string[];
  readonly trials: number;
  readonly budget?: number;
  readonly margin: Margin;
  readonly seed?: number;
  readonly dryRun?: true;
  readonly json?: true;
  readonly format?: Format;
  readonly suites?: string;
  readonly reports: string;
}

type CandidateFlags = GateFlags & Required<Pick<GateFlags, 'candidate' | 'format'>>;

/** `blackstart gate`: checks whether a configuration change is safe, before it is merged. */
export function gateCommand(exit: (code: number) => void): Command {
  return new Command('gate')
    .option(
      '--candidate <folder>',
      'the changed files, or a changed copy of the whole baseline (docs/gate.md#which-files)',
    )
    .option(
      '--baseline <folder|profile>',
      'the current files: a folder, or a built-in profile (hardened, kolla). They are applied on top of Blackstart’s default configuration',
    )
    .option(
      '--accept <glob|setting...>',
      'accept changes to these files or settings even though no run tests them',
    )
    .option(
      '--topology <name>',
      'run the gate’s scenarios for this topology (default: those for the changed systems)',
    )
    .option('--scenario <name...>', 'run only these scenarios')
    .option(
      '--trials <number>',
      'maximum number of times that each fault is injected, with each configuration',
      atLeastOne,
      DEFAULT_PAIRS,
    )
    .option(
      '--budget <time>',
      'time budget, such as 30m; no fault is injected that would exceed it',
      timeSpan,
    )
    .addOption(
      new Option(
        '--margin <margin>',
        'extra downtime that is still accepted: a share of the baseline’s, and a time; the larger one applies',
      )
        .argParser(parseMargin)
        .default(defaultMargin, formatMargin(defaultMargin)),
    )
    .option(
      '--seed <number>',
      'seed of the first run with each configuration; later runs count up from it',
      wholeNumber,
    )
    .addOption(
      new Option(
        '--mutations [folder]',
        'test the gate itself with example changes (mutations) that are known to be harmful or harmless',
      ).conflicts(['candidate', 'baseline', 'accept', 'topology', 'scenario']),
    )
    .option('--only <name...>', 'with --mutations: run only these changes')
    .option('--system <name...>', 'with --mutations: run only the changes of these systems')
    .option(
      '--results <file>',
      'with --mutations: store results here, so that a later call can resume',
      RESULTS,
    )
    .option('--table-only', 'with --mutations: print the stored results and run nothing')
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
    .action(async (flags: GateFlags) => {
      const { mutations, candidate, only, system, tableOnly } = flags;
      if (mutations !== undefined) return exit(await gateMutations({ ...flags, mutations }));
      if ((only ?? system ?? tableOnly) !== undefined) {
        throw new UsageError(ONLY_MUTATIONS, { hint: 'Add --mutations, or remove these options.' });
      }
      if (candidate === undefined) throw new UsageError(NO_CANDIDATE, { hint: CANDIDATE_HINT });
      const format = flags.json === true ? 'json' : (flags.format ?? 'console');
      const all = { ...flags, candidate, format };
      exit(await (flags.dryRun === true ? dryRun(all) : gate(all)));
    });
}

type Format = keyof FilesVerdict;

/** Prints a verdict that needs no runs. Writes its reports too, except in a dry run. */
function endWithoutRuns(
  { result, syntax }: WithoutRuns,
  { format, reports, dryRun }: CandidateFlags,
): number {
  const reported = filesVerdict(result, syntax);
  console.log(reported[format]);
  if (dryRun !== true) {
    const folder = resolve(reports, `gate-${newRunId(new Date())}`);
    const files = writeFilesVerdict(reported, folder);
    const env = { [STEP_SUMMARY]: process.env[STEP_SUMMARY] };
    announceRun({ folder, files }, { env, progress: console.error });
    if (format === 'console') console.log(`  report: ${relative(process.cwd(), files.html)}`);
  }
  return gateExitCodes[result.verdict];
}

const formats: Readonly<Record<Format, (report: GateReport) => string>> = {
  console: (report) => `\n${gateConsole(report, { colour: useColour(process.stdout) })}`,
  json: (report) => JSON.stringify(gateJson(report), null, 2),
  markdown: gateMarkdown,
  html: gateHtml,
};

const RESULTS = 'reports/mutations.jsonl';

const ONLY_MUTATIONS =
  'gate: expected --only, --system and --table-only to be used only with --mutations';
const NO_CANDIDATE = 'gate: expected --candidate <folder>, or --mutations, found neither';
const CANDIDATE_HINT = 'Give the folder with the changed files; docs/gate.md describes its layout.';

const EXAMPLES = `
Examples:
  blackstart gate --candidate my-change                  compare with Blackstart's default files
  blackstart gate --baseline hardened --candidate my-change --topology control-plane
  blackstart gate --baseline production --candidate my-change --budget 30m
  blackstart gate --baseline today --candidate new --accept 'etc/ssl/**' bind-address
  blackstart gate --candidate my-change --scenario galera-kill galera-black-start --trials 4
  blackstart gate --candidate /etc/mysql --dry-run       show how deployed files are interpreted
  blackstart gate --candidate my-change --format markdown > comment.md
  blackstart gate --mutations --system redis --budget 30m   test the gate itself

The candidate folder holds files under their usual names (haproxy.cfg, redis.conf, *.cnf), or one
folder for each system. Baseline and candidate run side by side if this host has room for two
clusters. Do not put other load on the host meanwhile.

Exit codes: 0 no worse, 1 worse, 2 unknown, 3 error, 64 wrong usage.
Exit codes with --dry-run:
  0  no problem was found in the files; the change has not been tested on a cluster
  1  the files alone show a regression: a product does not start, it listens on an unreachable address,
     or acknowledged writes may be lost
  2  a changed file or setting is one that no run can test; review it, and see --accept`;

/** A verdict based on the files alone. */
interface WithoutRuns {
  readonly result: VerdictWithoutRuns;
  readonly syntax: readonly SyntaxCheck[];
}

/** Compares the files and runs the products' own syntax checks. */
async function prepareAndCheck(
  flags: CandidateFlags,
  sandbox: Sandbox,
): Promise<PreparedGate | WithoutRuns> {
  const folders = await readFolders(flags);
  const { candidate, baseline } = folders;
  const today = baseline.kind === 'folder' ? baseline.layer : undefined;
  const prepared = await prepare(flags, folders).catch((error: unknown) => {
    if (error instanceof VerdictWithoutRuns || error instanceof UsageError) return error;
    throw error;
  });
  if (prepared instanceof UsageError) {
    // The product may reject the value that made the prediction fail. No image is built for this
    // check.
    const syntax = await checkSyntax(candidate, today, sandboxIfReady(process.env));
    const refusal = refusedSyntax(syntax, []);
    if (refusal === undefined) throw prepared;
    return { result: refusal, syntax };
  }
  const syntax = await checkSyntax(candidate, today, sandbox);
  if (prepared instanceof VerdictWithoutRuns) {
    return { result: refusedSyntax(syntax, prepared.differences) ?? prepared, syntax };
  }
  const refusal = refusedSyntax(syntax, prepared.outlook.differences);
  if (refusal !== undefined) return { result: refusal, syntax };
  return { ...prepared, outlook: { ...prepared.outlook, syntax } };
}

async function prepare(
  flags: CandidateFlags,
  { candidate, baseline }: Folders,
): Promise<PreparedGate> {
  const { accept, reports, trials: pairs, margin, budget: budgetMs, seed = newSeed() } = flags;
  const chosen = await gateScenarios(
    candidate,
    flags,
    baseline.kind === 'folder' ? baseline.layer : undefined,
  );
  const isNamed = (flags.scenario ?? flags.topology) !== undefined;
  return prepareGate({
    ...{
      baseline,
      candidate,
      accept,
      seed,
      pairs,
      margin,
      budgetMs,
      reports,
      again: repeatCommand(flags, seed),
    },
    scenarios: isNamed
      ? chosen
      : withExtraSets(chosen, await loadGateSets(flags.suites), { baseline, candidate, accept }),
  });
}

/** JSON cannot represent infinity. */
const infinityAsNever = (_: string, value: unknown): unknown =>
  value === Number.POSITIVE_INFINITY ? 'never' : value;

/**
 * Exits like a failed gate if the files alone show a regression. Exit code 0 means only that they
 * show none. Predictions read the files as a run would see them, which needs a temporary folder.
 */
async function dryRun(flags: CandidateFlags): Promise<number> {
  const reports = mkdtempSync(join(tmpdir(), 'blackstart-gate-'));
  try {
    const prepared = await prepareAndCheck({ ...flags, reports }, sandboxIfReady(process.env));
    if ('result' in prepared) return endWithoutRuns(prepared, flags);
    const { outlook } = prepared;
    const inWords = flags.format !== 'json';
    const colour = useColour(process.stdout);
    console.log(
      inWords
        ? previewReport(outlook, { colour })
        : JSON.stringify({ ...outlook, expectedMs: expectedMs(outlook.plan) }, infinityAsNever, 2),
    );
    const regressions = knownRegressions(outlook);
    if (regressions.length > 0) {
      console.error(`fail: the files alone show a regression:\n  ${regressions.join('\n  ')}`);
      return gateExitCodes.fail;
    }
    const strange = versionSpecificProblems(outlook);
    const unknown =
      strange.length === 0
        ? describeNotJudged(outlook.differences)
        : `these settings belong to another version, or are misspelt:\n  ${strange.join('\n  ')}`;
    if (unknown === undefined) return gateExitCodes.pass;
    console.error(`unknown: ${unknown}`);
    return gateExitCodes.unknown;
  } finally {
    rmSync(reports, { recursive: true });
  }
}

async function gate(flags: CandidateFlags): Promise<number> {
  const { format, suites } = flags;
  const prepared = await withProgress(({ progress, confirm, signal }) =>
    prepareAndCheck(flags, sandboxWithSetUp({ env: process.env, progress, confirm, signal })),
  );
  if ('result' in prepared) return endWithoutRuns(prepared, flags);
  const { outlook, baseline } = prepared;
  const reported = previewReport(outlook, { colour: useColour(process.stdout) });
  if (format === 'console') console.log(reported);
  else console.error(reported);
  const refusal = baseline.kind === 'folder' ? untestableRegression(outlook) : undefined;
  if (refusal !== undefined)
    return endWithoutRuns({ result: refusal, syntax: outlook.syntax ?? [] }, flags);
  const { report, files } = await withProgress((options) =>
    compareConfigurations(prepared, { ...options, suites }),
  );
  console.log(formats[format](report));
  if (format === 'console') console.log(`  report: ${relative(process.cwd(), files.html)}`);
  return gateExitCodes[report.judgement.kind];
}

/** Shows the progress of a step, and lets Ctrl-C end it. */
async function withProgress<T>(step: (options: CompareOptions) => Promise<T>): Promise<T> {
  using interruption = onInterruption((words) => console.error(`\n${words}`));
  using activity = showActivity();
  // Without `await`, the `using` resources would be disposed of before the step ends.
  return await step({ ...activity, signal: interruption.signal });
}

function repeatCommand(flags: CandidateFlags, seed: number): string {
  const { baseline, candidate, topology, scenario, trials, suites, margin, budget } = flags;
  return [
    'npx blackstart gate',
    ...(baseline === undefined ? [] : [`--baseline ${shellQuote(baseline)}`]),
    `--candidate ${shellQuote(candidate)}`,
    ...(flags.accept ?? []).map((pattern) => `--accept=${shellQuote(pattern)}`),
    ...(topology === undefined ? [] : [`--topology ${topology}`]),
    ...(scenario === undefined ? [] : [`--scenario ${scenario.map(shellQuote).join(' ')}`]),
    `--trials ${trials} --margin ${formatMargin(margin)} --seed ${seed}`,
    ...(budget === undefined ? [] : [`--budget ${budget / 1_000}s`]),
    ...(suites === undefined ? [] : [`--suites ${shellQuote(suites)}`]),
  ].join(' ');
}
