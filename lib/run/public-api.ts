// The exported functions that return or take a report. They convert it from and to its public form.
// Every suite imports this file, so the code that runs a scenario is loaded only when it is called.

import { isBuiltIn } from '../clusters/built-in/index.ts';
import type { CommonOptions } from '../clusters/project/options.ts';
import { deploymentTopology } from '../clusters/project/topology.ts';
import type { Header } from '../history/format/header.ts';
import { type StoredEvent, toStoredEvent } from '../history/history.ts';
import { runNames, type Stored } from '../history/stored-names.ts';
import * as trials from '../judge/statistics/judge-trials.ts';
import {
  type AnyReport,
  fromPublicReport,
  type PublicReport,
  toPublicReport,
} from '../judge/verdict/public-report.ts';
import * as slowHost from '../judge/verdict/slow-host.ts';
import type { Scenario } from '../model/scenario/scenario.ts';
import { ansibleDeployment, composeDeployment } from '../platforms/index.ts';
import * as terminal from '../report/run/document.ts';
import type * as run from './run-scenario.ts';

/** The options of `runScenario`. */
export interface RunOptions extends Omit<run.RunOptions, 'watch' | 'driver' | 'offer'> {
  /** Gets the header, and then each event as it is recorded. */
  readonly watch?: ((header: Stored<Header>) => { record(event: StoredEvent): void }) | undefined;
}

/** The result of `runScenario`, whatever the verdict. */
export interface RunResult extends Omit<run.RunResult, 'report'> {
  readonly report: PublicReport;
}

/**
 * Runs a scenario on real containers. Rejects only if no run could start: any later problem gives a
 * report with the verdict `error` or `skipped`.
 */
export async function runScenario(
  scenario: Scenario,
  { watch, ...options }: RunOptions = {},
): Promise<RunResult> {
  const runner = await import('./run-scenario.ts');
  const result = await runner.runScenario(scenario, {
    ...options,
    watch:
      watch &&
      ((header) => {
        const recorder = watch(runNames.toStored(header));
        return { record: (event) => recorder.record(toStoredEvent(event)) };
      }),
  });
  return { ...result, report: toPublicReport(result.report) };
}

/**
 * Judges a run's `history.jsonl` with the current measures. It needs no containers.
 *
 * @throws UsageError if there is no history to read. A damaged one gives an inconclusive report.
 */
export async function judgeFile(path: string): Promise<PublicReport> {
  const store = await import('./store/judge-file.ts');
  return toPublicReport(await store.judgeFile(path));
}

/** A run as text for the terminal. */
export const consoleReport = (report: AnyReport, options: terminal.ConsoleOptions): string =>
  terminal.consoleReport(fromPublicReport(report), options);

/** The worst of the runs' own verdicts and the verdicts on their rate assertions. */
export const judgeTrials = (
  reports: readonly AnyReport<'history' | 'verdict'>[],
): trials.TrialsVerdict => trials.judgeTrials(reports.map((report) => fromPublicReport(report)));

/** Why a run did not pass, or did not fail by the measures `mustFail`, if a slow host is the only cause. */
export const heldUpByHost = (report: AnyReport, mustFail?: readonly string[]): string | undefined =>
  slowHost.heldUpByHost(fromPublicReport(report), mustFail);

/** A user's own Compose project, started as it is on machines that can lose power. */
export const compose = deploymentTopology(composeDeployment, isBuiltIn);

/** The settings of the topology `compose`; see docs/reference/scenario-settings.md. */
export type ComposeOptions = Parameters<typeof composeDeployment.read>[0] & CommonOptions;

/** A user's own Ansible playbook, run as it is on machines that can lose power. It needs Docker to read the inventory. */
export const ansible = deploymentTopology(ansibleDeployment, isBuiltIn);

/** The settings of the topology `ansible`; see docs/reference/scenario-settings.md. */
export type AnsibleOptions = Parameters<typeof ansibleDeployment.read>[0] & CommonOptions;
