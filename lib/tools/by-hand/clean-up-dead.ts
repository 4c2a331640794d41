import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type Docker from 'dockerode';
import type { Progress } from '../../core/async/progress.ts';
import type { Environment } from '../../platforms/docker/api/endpoint.ts';
import { type Leftovers, removeAbandonedRuns } from '../../platforms/docker/cleanup/leftovers.ts';
import { type HealedProject, healAttached } from '../../run/recording/heal-attached.ts';
import { journalFolder, removeDeadJournals } from '../../run/recording/journal-file.ts';
import type { RunResult } from '../../run/report-run.ts';
import { type Cluster, clusters, removeClusterState } from './clusters.ts';

/** A cluster whose daemon is gone, with a report if anything was recorded. */
export interface DeadCluster {
  readonly cluster: Cluster;
  readonly result: RunResult | undefined;
}

/** The result of cleaning up after dead processes. */
export interface CleanedUp {
  /** Attached projects in which their faults were healed. */
  readonly healed: readonly HealedProject[];
  readonly removed: readonly Leftovers[];
  readonly reported: readonly DeadCluster[];
}

/**
 * Cleans up after dead Blackstart processes. It heals their faults in attached projects, removes
 * what they left in Docker, and writes reports from what their runs recorded.
 */
export async function cleanUpDead(
  docker: Docker,
  { env, progress, kept }: CleanUpOptions,
): Promise<CleanedUp> {
  const healed = await healAttached(docker, journalFolder(env));
  const removed = await removeAbandonedRuns(docker, { kept });
  removeDeadJournals(journalFolder(env));
  const reported: DeadCluster[] = [];
  for (const cluster of clusters(env).filter(({ state }) => state === 'dead')) {
    reported.push({ cluster, result: await reportOfDead(cluster, { env, progress }) });
    removeClusterState(cluster.place);
  }
  return { healed, removed, reported };
}

export interface CleanUpOptions {
  readonly env: Environment;
  readonly progress: Progress;
  /** What to do with clusters that were deliberately kept for inspection. */
  readonly kept: 'remove' | 'leave';
}

async function reportOfDead(
  { daemon }: Cluster,
  surroundings: Pick<CleanUpOptions, 'env' | 'progress'>,
): Promise<RunResult | undefined> {
  const folder = daemon?.folder;
  if (folder === undefined || !existsSync(join(folder, 'history.jsonl'))) return undefined;
  // Imported lazily: it is rarely needed, and is half of the code that `clean` would load.
  const { reportRun } = await import('../../run/report-run.ts');
  return reportRun({ folder }, surroundings);
}
