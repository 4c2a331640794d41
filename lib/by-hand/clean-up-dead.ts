import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type Docker from 'dockerode';
import type { Progress } from '../core/progress.ts';
import type { Environment } from '../engine/endpoint.ts';
import { type Remains, sweep } from '../engine/sweep.ts';
import { type CuredProject, cureAttached } from '../harness/cure-attached.ts';
import { journalFolder, removeDeadJournals } from '../harness/journal-file.ts';
import type { RunResult } from '../harness/report-run.ts';
import { type Cluster, clusters, forget } from './clusters.ts';

/** A cluster whose keeper is gone, and the report of what was recorded before that, if anything was. */
export interface DeadCluster {
  readonly cluster: Cluster;
  readonly result: RunResult | undefined;
}

/** What was done after dead processes. */
export interface CleanedUp {
  /** Somebody else's containers that they had harmed. */
  readonly cured: readonly CuredProject[];
  readonly removed: readonly Remains[];
  readonly reported: readonly DeadCluster[];
}

/**
 * Cures what dead processes did to somebody else's containers, removes all that they left on an engine, and
 * makes reports of what their runs recorded.
 */
export async function cleanUpDead(
  docker: Docker,
  { env, progress, kept }: CleanUpOptions,
): Promise<CleanedUp> {
  const cured = await cureAttached(docker, journalFolder(env));
  const removed = await sweep(docker, { kept });
  removeDeadJournals(journalFolder(env));
  const reported: DeadCluster[] = [];
  for (const cluster of clusters(env).filter(({ state }) => state === 'dead')) {
    reported.push({ cluster, result: await reportOfDead(cluster, { env, progress }) });
    forget(cluster.place);
  }
  return { cured, removed, reported };
}

export interface CleanUpOptions {
  readonly env: Environment;
  readonly progress: Progress;
  /** What was kept for a person to look at. */
  readonly kept: 'remove' | 'leave';
}

async function reportOfDead(
  { keeper }: Cluster,
  surroundings: Pick<CleanUpOptions, 'env' | 'progress'>,
): Promise<RunResult | undefined> {
  const folder = keeper?.folder;
  if (folder === undefined || !existsSync(join(folder, 'history.jsonl'))) return undefined;
  // Seldom needed, and half of all that `clean` would load.
  const { reportRun } = await import('../harness/report-run.ts');
  return reportRun(folder, surroundings);
}
