import { monotonicClock } from '../../../lib/core/async/clock.ts';
import { labels } from '../../../lib/platforms/docker/api/labels.ts';
import type { Ready } from '../../../lib/platforms/docker/setup/set-up.ts';

/** Percent of one core per service, summed over all machines. The harness counts as a service. */
export type Shares = ReadonlyMap<string, number>;

/** This process, which polls, generates load and records. */
export const HARNESS = 'the harness';
/** The containers of a machine that are not services. */
const MACHINES = 'machines';

/** The CPU usage of everything in a run over `forMs`. */
export async function cpuShares(
  docker: Ready['docker'],
  run: string,
  forMs: number,
): Promise<Shares> {
  const containers = await docker.listContainers({
    filters: { label: [`${labels.run}=${run}`] },
  });
  const poll = async () => ({
    at: monotonicClock.now(),
    usedMs: await Promise.all([
      ownMs(),
      ...containers.map(({ Id }) => usedMs(docker.getContainer(Id))),
    ]),
  });
  const before = await poll();
  await monotonicClock.sleep(forMs);
  const after = await poll();
  const names = [HARNESS, ...containers.map(({ Labels }) => Labels[labels.service] ?? MACHINES)];
  const shares = new Map<string, number>();
  for (const [index, name] of names.entries()) {
    const took = (after.usedMs[index] ?? Number.NaN) - (before.usedMs[index] ?? Number.NaN);
    const percent = (100 * took) / (after.at - before.at);
    shares.set(name, (shares.get(name) ?? 0) + percent);
  }
  return shares;
}

/** The CPU counter of the container's cgroup (v1 or v2), as Docker reports it. */
async function usedMs(container: ReturnType<Ready['docker']['getContainer']>): Promise<number> {
  const { cpu_stats: cpu } = await container.stats({ stream: false, 'one-shot': true });
  return cpu.cpu_usage.total_usage / 1e6;
}

function ownMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000;
}
