import { monotonicClock } from '../../../lib/core/async/clock.ts';
import { silent } from '../../../lib/core/async/progress.ts';
import type { Capability } from '../../../lib/core/cluster/capability.ts';
import type { Cluster, Platform } from '../../../lib/core/model/platform.ts';
import { helperRun } from '../../../lib/platforms/docker/api/labels.ts';
import { ledger } from '../../../lib/systems/ledger/topology.ts';

/** Three machines with a ledger each, provisioned for every fault that this kernel supports. */
export async function benchCluster(
  platform: Platform,
  needs: ReadonlySet<Capability>,
): Promise<Cluster> {
  await using unfinished = new AsyncDisposableStack();
  const topology = ledger({ flush: 'before', machines: 3 });
  const cluster = unfinished.use(
    await platform.provision(topology, {
      run: helperRun('bench').run,
      progress: silent,
      needs,
      onLog: () => undefined,
    }),
  );
  for (const system of topology.systems) {
    const machines = cluster.machines.filter(({ services }) =>
      services.some((service) => service.system === system.name),
    );
    await system.form(machines, { clock: monotonicClock, progress: silent });
  }
  // Flushes the files written during provisioning, as on machines that have been up for a while.
  await Promise.all(cluster.machines.map((machine) => machine.sync()));
  const built = unfinished.move();
  return { ...cluster, [Symbol.asyncDispose]: () => built.disposeAsync() };
}
