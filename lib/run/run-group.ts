// A group is a set of runs that share the host, each in its own process.

import { isDeepStrictEqual } from 'node:util';
import type { Progress } from '../core/async/progress.ts';
import { sum } from '../core/lists.ts';
import { originOf } from '../core/schema/recipe.ts';
import type { Phase } from '../history/history.ts';
import type { Report } from '../judge/verdict/report.ts';
import type { Scenario } from '../model/scenario/scenario.ts';
import { isStep } from '../model/scenario/step.ts';
import { type Confirm, ensureDocker } from '../platforms/docker/setup/ensure-docker.ts';
import { recordInChild } from './own-process.ts';
import type { RecordedRun } from './record-run.ts';
import { judgeRecorded } from './report-run.ts';
import type { RunOptions } from './run-scenario.ts';

/** One of several runs. */
export interface Job {
  readonly scenario: Scenario;
  /** By default, a new seed. */
  readonly seed?: number | undefined;
}

/** Whether the measured CPU and memory of one scenario's cluster also apply to the cluster of another. */
export const mayJoin = (measured: Scenario, other: Scenario): boolean =>
  [measured, other].every(mayShare) &&
  isDeepStrictEqual(clusterOf(measured), clusterOf(other)) &&
  rateOf(other) <= rateOf(measured);

/**
 * A step may add load, build an image or run a playbook. One run cannot decide a limit on a rate, so it
 * would always be repeated.
 */
const mayShare = ({ setup = [], schedule, expect }: Scenario): boolean =>
  [...setup.map(({ step }) => step), ...schedule.map(({ fault }) => fault)].every(
    ({ kind }) => kind === 'wait' || !isStep(kind),
  ) && expect.every(({ rate }) => rate === undefined);

const clusterOf = ({ topology }: Scenario) => [
  topology.name,
  topology.settings,
  topology.machines.map(({ name }) => name),
  originOf(topology),
];

const rateOf = ({ workloads }: Scenario): number => sum(workloads, (one) => one.ratePerSecond);

/** A run that has no report files yet. */
export interface Recorded extends RecordedRun {
  readonly report: Report;
  /** How a slow host has affected the run, if it has. */
  readonly slowHost: string | undefined;
}

/** How a run of a group ended. `isShared` says whether it overlapped with another run. */
export type Attempt = { readonly isShared: boolean } & (Recorded | { readonly error: unknown });

export interface GroupOptions {
  /** Opens the display of a group. */
  readonly showGroup: () => GroupDisplay;
  readonly slowHostIn: (report: Report) => string | undefined;
}

/** Shows runs that share the host. */
export interface GroupDisplay extends Disposable {
  readonly progress: Progress;
  readonly confirm: Confirm | undefined;
  readonly note: (text: string) => void;
  /** Shows one run until the result is disposed of. */
  add(scenario: Pick<Scenario, 'name' | 'title'>): GroupRow;
}

interface GroupRow extends Disposable {
  readonly progress: Progress;
  begin(phase: Phase): void;
}

/** Runs a group on real containers. */
export async function recordGroup<J extends Job>(
  jobs: readonly J[],
  {
    showGroup,
    slowHostIn,
    ...options
  }: GroupOptions & RunOptions & { readonly signal: AbortSignal },
): Promise<ReadonlyMap<J, Attempt>> {
  const { env = process.env, signal } = options;
  using shown = showGroup();
  // A child process could not ask whether it may install Docker.
  await ensureDocker({ env, progress: shown.progress, confirm: shown.confirm });
  shown.progress(`${jobs.length} scenarios run side by side, as far as this host has room`);
  return await runGroup(jobs, {
    signal,
    record: async ({ scenario, seed }, onCapacity) => {
      using row = shown.add(scenario);
      const recorded = await recordInChild(scenario, { ...options, seed }, (update) => {
        if (update.type === 'progress') row.progress(update.activity, update.detail);
        if (update.type === 'phase') row.begin(update.phase);
        if (update.type === 'note') shown.note(`${scenario.name}: ${update.text}`);
        if (update.type === 'capacity') onCapacity(update.clusters);
      });
      const report = await judgeRecorded(recorded);
      shown.note(`${scenario.name}: ended as ${report.verdict.kind}`);
      return { ...recorded, report, slowHost: slowHostIn(report) };
    },
  });
}

/** Records a run, and reports after each recovery how many such clusters fit. */
type RecordRun<J> = (job: J, onCapacity: (clusters: number) => void) => Promise<Recorded>;

/**
 * Starts the first job alone, so that it does all building and provisioning. Starts the others as soon as its measured
 * CPU and memory leave room for them. Resolves when nothing is running. A job that was not started has no attempt.
 */
export async function runGroup<J>(
  jobs: readonly J[],
  { record, signal }: { readonly record: RecordRun<J>; readonly signal: AbortSignal },
): Promise<ReadonlyMap<J, Attempt>> {
  const waiting = [...jobs];
  const running = new Map<J, Promise<void>>();
  const shared = new Set<J>();
  const attempts = new Map<J, Attempt>();
  let room = 1;
  const fill = (): void => {
    if (signal.aborted) return;
    for (const job of waiting.splice(0, Math.max(0, room - running.size))) {
      running.set(job, run(job));
      if (running.size > 1) for (const one of running.keys()) shared.add(one);
    }
  };
  const onCapacity = (clusters: number): void => {
    // An estimate is valid only while one cluster runs, because it is based on the CPU use of the whole host.
    if (shared.size > 0) return;
    room = clusters;
    fill();
  };
  const run = async (job: J): Promise<void> => {
    const ended = await record(job, onCapacity).catch((error: unknown) => ({ error }));
    attempts.set(job, { ...ended, isShared: shared.has(job) });
    if ('error' in ended || ended.slowHost !== undefined) room -= 1;
    running.delete(job);
    // If only one cluster fits, the rest is left to the caller.
    if (room > 1) fill();
  };
  fill();
  while (running.size > 0) await Promise.race(running.values());
  return attempts;
}
