import { resolve } from 'node:path';
import { throwIfInterrupted } from '../../../core/async/signals.ts';
import { HarnessError } from '../../../core/errors/errors.ts';
import {
  type CompareOptions,
  compareConfigurations,
} from '../../../gate/compare-configurations.ts';
import type { SyntaxCheck } from '../../../gate/diff/syntax/result.ts';
import type { VerdictWithoutRuns } from '../../../gate/diff/verdict-without-runs.ts';
import type { ArmVersions } from '../../../gate/diff/versions.ts';
import { expectedMs } from '../../../gate/plan/expected-time.ts';
import type { Margin } from '../../../gate/plan/margin.ts';
import { DEFAULT_BUDGET_MS, UNLIMITED_PAIRS } from '../../../gate/plan/plan.ts';
import type { PreparedGate } from '../../../gate/prepare/prepared-gate.ts';
import type { FoldersOptions } from '../../../gate/prepare/read-folders.ts';
import { gateConsole, gateHtml, gateMarkdown } from '../../../gate/report/document.ts';
import { gateExitCodes, gateJson } from '../../../gate/report/json.ts';
import { previewReport } from '../../../gate/report/preview.ts';
import type { GatePreview, GateReport } from '../../../gate/report/report.ts';
import {
  type FilesVerdict,
  filesVerdict,
  writeFilesVerdict,
} from '../../../gate/report/without-runs.ts';
import { containerRunner } from '../../../gate/run/container-runner.ts';
import { INTERRUPTED } from '../../../gate/run/interrupted.ts';
import { gateNames } from '../../../history/stored-names.ts';
import { newRunId } from '../../../run/run-id.ts';
import type { VersionChoices } from '../../../run/selection/with-versions.ts';
import { announceRun, STEP_SUMMARY } from '../../../run/store/announce.ts';
import { runShardGate, type ShardGate } from '../../../tools/shards/commands/gate.ts';
import type { OpenShard } from '../../../tools/shards/open-shard.ts';
import { onInterruption } from '../../interruption.ts';
import type { ShardFlags } from '../../options/shards.ts';
import { choicesOf } from '../../options/versions.ts';
import { showActivity } from '../../terminal/activity.ts';
import { useColour } from '../../terminal/detect.ts';
import { printPage } from '../../terminal/print-page.ts';
import { coloured } from '../../terminal/printable.ts';

export interface GateFlags extends ShardFlags {
  readonly baseline?: string;
  readonly candidate?: string;
  readonly baselineVersion?: VersionChoices;
  readonly baselineImage?: VersionChoices;
  readonly candidateVersion?: VersionChoices;
  readonly candidateImage?: VersionChoices;
  readonly accept?: readonly string[];
  readonly rollback?: true;
  readonly mutations?: string | true;
  readonly only?: readonly string[];
  readonly system?: readonly string[];
  readonly results: string;
  readonly tableOnly?: true;
  readonly topology?: string;
  readonly scenario?: readonly string[];
  readonly thorough: boolean;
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

export type CandidateFlags = GateFlags &
  Required<Pick<GateFlags, 'format'>> & {
    /** With `--shard`: where the results go. */
    readonly open?: OpenShard<ShardGate>;
    /** With `--mutations`: gets the result, which is then not printed. */
    readonly collect?: (result: GateReport | VerdictWithoutRuns) => void;
  };

/** A verdict based on the files alone. */
export interface WithoutRuns {
  readonly result: VerdictWithoutRuns;
  readonly syntax: readonly SyntaxCheck[];
}

type Format = keyof FilesVerdict;

/** Prints a verdict that needs no runs. Writes its reports too, except in a dry run. */
export function endWithoutRuns({ result, syntax }: WithoutRuns, flags: CandidateFlags): number {
  const { format, open, collect } = flags;
  const reported = filesVerdict(result, syntax);
  if (collect === undefined) console.log(reported[format]);
  else collect(result);
  if (open !== undefined)
    return open.finish(result.verdict, { withoutRuns: reported, because: result.message });
  writeWithoutRuns(reported, flags);
  return gateExitCodes[result.verdict];
}

/** Reports a gate that was interrupted before it had a plan. Any other error is thrown again, as is that of a shard. */
export function endInterrupted(error: unknown, flags: CandidateFlags): number {
  const isInterruption = error instanceof HarnessError && error.code === 'INTERRUPTED';
  if (!isInterruption || (flags.shard ?? flags.on) !== undefined) throw error;
  const next = error.hint;
  const reported = filesVerdict({ verdict: 'error', message: INTERRUPTED, differences: [], next });
  console.log(reported[flags.format]);
  writeWithoutRuns(reported, flags);
  return gateExitCodes.error;
}

function writeWithoutRuns(
  reported: FilesVerdict,
  { format, reports, dryRun }: CandidateFlags,
): void {
  if (dryRun === true) return;
  const folder = resolve(reports, `gate-${newRunId(new Date())}`);
  const files = writeFilesVerdict(reported, folder);
  const env = { [STEP_SUMMARY]: process.env[STEP_SUMMARY] };
  announceRun({ folder, files }, { env, progress: console.error });
  if (format === 'console') printPage('report', files.html);
}

export const formats: Readonly<Record<Format, (report: GateReport) => string | object>> = {
  console: (report) => coloured(`\n${gateConsole(report, { colour: useColour(process.stdout) })}`),
  json: (report) => JSON.stringify(gateJson(report), null, 2),
  markdown: gateMarkdown,
  html: gateHtml,
};

/** JSON cannot represent infinity. */
const infinityAsNever = (_: string, value: unknown): unknown =>
  value === Number.POSITIVE_INFINITY ? 'never' : value;

/** Shows the progress of a step, and lets Ctrl-C end it. The step reports that itself. */
export async function withProgress<T>(step: (options: CompareOptions) => Promise<T>): Promise<T> {
  using interruption = onInterruption();
  using activity = showActivity();
  return await step({ ...activity, signal: interruption.signal });
}

/** The same for a step before the runs. After Ctrl-C, the interruption replaces its result or its error. */
export const whilePreparing = <T>(step: (options: CompareOptions) => T | Promise<T>): Promise<T> =>
  withProgress(async (options) => {
    const ended = Promise.try(step, options);
    await Promise.allSettled([ended]);
    await throwIfInterrupted(options.signal);
    return ended;
  });

export const givenVersions = (flags: GateFlags): ArmVersions => ({
  baseline: choicesOf({ version: flags.baselineVersion, image: flags.baselineImage }),
  candidate: choicesOf({ version: flags.candidateVersion, image: flags.candidateImage }),
});

/** The options that choose the folders and the scenarios. A version also chooses the scenarios of its system. */
export const foldersOptions = (flags: GateFlags): FoldersOptions => ({
  ...flags,
  candidate: flags.candidate,
  systems: Object.keys(givenVersions(flags).candidate).filter((system) => system !== ''),
});

/** The budget in ms. A number of trials is a limit too, so it needs none. */
export const budgetOf = ({ budget, trials }: GateFlags): number | undefined =>
  budget ?? (trials === UNLIMITED_PAIRS ? DEFAULT_BUDGET_MS : undefined);

/** Prints what is known before the first run. With another format than the console's, it goes to standard error. */
export function printPreview(preview: GatePreview, { format, dryRun }: CandidateFlags): void {
  const text = coloured(previewReport(preview, { colour: useColour(process.stdout) }));
  if (dryRun === true && format === 'json') {
    console.log(
      JSON.stringify(
        { ...gateNames.toStored(preview), expectedMs: expectedMs(preview.plan) },
        infinityAsNever,
        2,
      ),
    );
  } else if (dryRun === true || format === 'console') console.log(text);
  else console.error(text);
}

/** Runs a gate or its shard, prints the result, and returns the exit code. */
export async function runToVerdict(prepared: PreparedGate, flags: CandidateFlags): Promise<number> {
  const { format, suites, open, shard } = flags;
  if (open !== undefined && shard !== undefined) {
    return withProgress((options) => {
      const runner = containerRunner(prepared, { ...options, suites });
      return runShardGate(open, { ...options, shard, runner, gate: prepared });
    });
  }
  const { report, files } = await withProgress((options) =>
    compareConfigurations(prepared, { ...options, suites }),
  );
  if (flags.collect === undefined) console.log(formats[format](report));
  else flags.collect(report);
  if (format === 'console') printPage('report', files.html);
  return gateExitCodes[report.judgement.kind];
}
