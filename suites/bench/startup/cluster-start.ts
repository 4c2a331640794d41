import { monotonicClock } from '../../../lib/core/async/clock.ts';
import { silent } from '../../../lib/core/async/progress.ts';
import type { Platform } from '../../../lib/core/model/platform.ts';
import type { Topology } from '../../../lib/core/model/topology.ts';
import type { PlainStart } from '../../../lib/core/product/product.ts';
import { helperRun } from '../../../lib/platforms/docker/api/labels.ts';
import { products } from '../../../lib/systems/index.ts';
import { elapsed, type Timing, timed } from '../timing.ts';
import { formedAtOnce } from './start-at-once.ts';

/** The start time of a cluster, with our start sequence and with the standard one. */
export interface Start extends Pick<PlainStart, 'what' | 'way' | 'prepared' | 'limitMs'> {
  readonly ours: Timing;
  readonly plain: Timing;
}

export interface ClustersReadyOptions {
  readonly platform: Platform;
  readonly note: (what: string) => void;
  /** How often each cluster is started, with our sequence and with the standard one. */
  readonly rounds: { readonly ours: number; readonly plain: number };
}

/**
 * Times each cluster in turn from provisioning to full redundancy, on disks that support power
 * cuts.
 */
export async function clustersReady({
  platform,
  note,
  rounds,
}: ClustersReadyOptions): Promise<readonly Start[]> {
  const starts: Start[] = [];
  for (const { topology, plainStart } of products) {
    if (plainStart === undefined) continue;
    const { topology: plainly, atOnce, ...rest } = plainStart;
    const { make } = topology.recipe;
    note(rest.what);
    const ours = await timed(rounds.ours, () => ready(platform, make({})));
    note(`${rest.what}, baseline`);
    const plain = atOnce === true ? formedAtOnce(plainly()) : plainly();
    starts.push({
      ...rest,
      ours,
      plain: await timed(rounds.plain, () => ready(platform, plain)),
    });
  }
  return starts;
}

async function ready(platform: Platform, topology: Topology): Promise<number> {
  const { run } = helperRun('bench');
  await using cleanUp = new AsyncDisposableStack();
  return await elapsed(async () => {
    const cluster = await platform.provision(topology, {
      run,
      progress: silent,
      needs: new Set(['network-rules', 'disks']),
      onLog: () => undefined,
    });
    cleanUp.use(cluster);
    for (const system of topology.systems) {
      const machines = cluster.machines.filter(({ services }) =>
        services.some((service) => service.system === system.name),
      );
      await system.form(machines, { clock: monotonicClock, progress: silent });
    }
  });
}
