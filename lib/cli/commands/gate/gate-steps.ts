import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { shellQuote } from '../../../core/text/shell-quote.ts';
import type { CompareOptions } from '../../../gate/compare-configurations.ts';
import type { VerdictWithoutRuns } from '../../../gate/diff/verdict-without-runs.ts';
import { formatMargin } from '../../../gate/plan/margin.ts';
import { UNLIMITED_PAIRS } from '../../../gate/plan/plan.ts';
import type { DryRunVerdict } from '../../../gate/prepare/before-runs.ts';
import type { GateOptions, PreparedGate } from '../../../gate/prepare/prepared-gate.ts';
import { gateExitCodes } from '../../../gate/report/json.ts';
import type { GatePreview } from '../../../gate/report/report.ts';
import { lackOfSpace } from '../../../run/preflight/run-size.ts';
import { newSeed } from '../../../run/run-id.ts';
import { versionFlags } from '../../../run/selection/with-versions.ts';
import type { ShardGate } from '../../../tools/shards/commands/gate.ts';
import { type Job, jobOf } from '../../../tools/shards/job.ts';
import { openShard } from '../../../tools/shards/open-shard.ts';
import {
  budgetOf,
  type CandidateFlags,
  endWithoutRuns,
  givenVersions,
  printPreview,
  runToVerdict,
  type WithoutRuns,
  whilePreparing,
} from './gate-output.ts';

/** What the gate on configuration files and the gate on a project do differently. */
export interface GateKind {
  /** What all shards of the gate must have in common. */
  jobParts(): Promise<Job>;
  /** Compares the two versions, and plans the runs if any are needed. */
  prepare(options: GateOptions, display: CompareOptions): Promise<CheckedGate | WithoutRuns>;
  /** The verdict of `--dry-run`. Undefined if the preview shows no problem. */
  dryRunVerdict(preview: GatePreview): DryRunVerdict | undefined;
}

export interface CheckedGate extends PreparedGate {
  /** A verdict that follows from the preview, and that no run could change. */
  readonly verdictBeforeRuns?: VerdictWithoutRuns | undefined;
}

/** Prepares a gate, prints its preview, and runs it. Resolves to the exit code. */
export async function runSteps(kind: GateKind, given: CandidateFlags): Promise<number> {
  const flags = await inShard(given, kind.jobParts);
  using _shard = flags.open;
  // Predictions read the files as a run would, so even a dry run has to write them.
  using scratch = flags.dryRun && mkdtempDisposableSync(join(tmpdir(), 'blackstart-gate-'));
  const { trials, margin, thorough, seed = newSeed() } = flags;
  const options: GateOptions = {
    pairs: trials,
    seed,
    margin,
    isScreening: !thorough,
    budgetMs: budgetOf(flags),
    reports: scratch?.path ?? flags.reports,
    again: repeatCommand(flags, seed),
  };
  const prepared = await whilePreparing((display) => kind.prepare(options, display));
  if ('result' in prepared) return endWithoutRuns(prepared, flags);
  const { preview, verdictBeforeRuns: result } = prepared;
  printPreview(preview, flags);
  const [tooLarge] = prepared.scenarios.flatMap((one) => lackOfSpace(one, flags.reports) ?? []);
  if (flags.dryRun === true) {
    // Only a warning, because the gate may run on another host.
    if (tooLarge !== undefined) console.error(`warning: ${tooLarge.message}`);
    return endDryRun(kind.dryRunVerdict(preview));
  }
  if (tooLarge !== undefined && result === undefined) throw tooLarge;
  return result === undefined
    ? await runToVerdict(prepared, flags)
    : endWithoutRuns({ result, syntax: preview.syntax ?? [] }, flags);
}

/** With `--shard`: opens the shard, and makes the gate write into its folder. */
export async function inShard(
  flags: CandidateFlags,
  partsOf: () => Job | Promise<Job>,
): Promise<CandidateFlags> {
  const { shard, reports, seed, trials, budget, accept } = flags;
  if (shard === undefined) return flags;
  const job = jobOf({
    ...(await partsOf()),
    seed,
    'number of trials': trials,
    'time budget': budget,
    margin: formatMargin(flags.margin),
    '--accept': accept?.join(' '),
    '--rollback': flags.rollback && 'yes',
    topology: flags.topology,
  });
  const open = openShard<ShardGate>({ command: 'gate', shard, job, reports });
  return { ...flags, reports: open.folder, open };
}

function repeatCommand(flags: CandidateFlags, seed: number): string {
  const { baseline, candidate, topology, scenario, trials, suites, margin, budget } = flags;
  return [
    'blackstart gate',
    ...(baseline === undefined ? [] : [`--baseline ${shellQuote(baseline)}`]),
    ...(candidate === undefined ? [] : [`--candidate ${shellQuote(candidate)}`]),
    ...Object.entries(givenVersions(flags)).flatMap(([arm, choices]) =>
      versionFlags(choices, `--${arm}-`),
    ),
    ...(flags.accept ?? []).map((pattern) => `--accept=${shellQuote(pattern)}`),
    ...(flags.rollback ? ['--rollback'] : []),
    ...(topology === undefined ? [] : [`--topology ${topology}`]),
    ...(scenario === undefined ? [] : [`--scenario ${scenario.map(shellQuote).join(' ')}`]),
    ...(trials === UNLIMITED_PAIRS ? [] : [`--trials ${trials}`]),
    ...(flags.thorough ? ['--thorough'] : []),
    ...(margin.ofLimit === undefined ? [`--margin ${formatMargin(margin)}`] : []),
    `--seed ${seed}`,
    ...(budget === undefined ? [] : [`--budget ${budget / 1_000}s`]),
    ...(suites === undefined ? [] : [`--suites ${shellQuote(suites)}`]),
  ].join(' ');
}

/** Exit code 0 means only that the files show no problem. */
function endDryRun(verdict: DryRunVerdict | undefined): number {
  if (verdict === undefined) return gateExitCodes.pass;
  const { kind, because, next } = verdict;
  console.error(`${kind}: ${because}${next === undefined ? '' : `\n  next: ${next}`}`);
  return gateExitCodes[kind];
}
