import { allAfterSettled } from '../../../core/async/all-after-settled.ts';
import type { Injection } from '../../../model/scenario/schedule.ts';
import type { Serving } from '../../../model/scenario/target.ts';
import type { Topology } from '../../../model/scenario/topology.ts';
import { partsOf } from '../../../model/scenario/topology.ts';
import type { Observer } from '../observer.ts';
import type { LoadController } from './controller.ts';
import type { PlacedSystem } from './loads.ts';

export interface ServingOptions {
  readonly topology: Topology;
  readonly systems: readonly PlacedSystem[];
  readonly loadController: LoadController;
  readonly observers: readonly Observer[];
}

/** A node with less than this share of the busiest node's load has only health checks. */
const LEAST_SHARE = 0.25;

/** The time in which bytes are counted: ten operations, within these limits. */
const COUNT = { operations: 10, atLeastMs: 500, atMostMs: 3_000 };

/**
 * The machines that carry the load of each system now, the busiest first. A client that connects to
 * the nodes knows which one answers. Otherwise the bytes that arrive at the nodes are counted.
 */
export async function servingBefore(
  { target, event, when }: Injection,
  options: ServingOptions,
): Promise<Serving | undefined> {
  const isTarget = [target.selection, event?.on?.selection].some(
    (one) => one?.select === 'role' && one.role === 'serving',
  );
  const asked = options.systems.filter(
    ({ system }) => isTarget || partsOf(options.topology, system.name) !== undefined,
  );
  // Counting takes time, and an entry that follows another one at once, or an event, must not wait.
  if (asked.length === 0 || (!isTarget && ('afterPreviousMs' in when || event))) return undefined;
  const all = await allAfterSettled(
    asked.map(async (placed) => {
      // An answer may carry the name of a proxy or a gateway, which does not show the node behind it.
      const nodes = partsOf(options.topology, placed.system.name)?.nodes;
      const amounts = [...(await loadByMachine(placed, options))].filter(
        ([machine]) => nodes?.some((path) => path.startsWith(`${machine}/`)) ?? true,
      );
      const most = Math.max(0, ...amounts.map(([, amount]) => amount));
      const busy = amounts
        .filter(([, amount]) => amount >= LEAST_SHARE * most)
        .toSorted(([, one], [, other]) => other - one);
      return most === 0 ? [] : [[placed.system.name, busy.map(([name]) => name)] as const];
    }),
  );
  return new Map(all.flat());
}

async function loadByMachine(
  { system, machines }: PlacedSystem,
  { loadController, observers }: ServingOptions,
): Promise<ReadonlyMap<string, number>> {
  const { traffic } = system;
  const all = loadController.loads.map(({ workload }) => workload);
  // Proxies have no workloads of their own, and carry those of other systems.
  const isProxy = traffic !== undefined && Object.keys(system.dataModels).length === 0;
  const workloads = all.filter((one) => isProxy || one.system === system.name);
  const running = loadController.generators.filter(({ workload }) =>
    workloads.some(({ name }) => name === workload),
  );
  if (running.length === 0) return new Map();
  if (traffic === undefined) {
    const answers = running.flatMap((generator) => generator.lastAnswerers());
    return new Map(
      machines.map(({ name }) => [name, answers.filter((one) => one === name).length]),
    );
  }
  const rate = workloads.reduce((sum, { ratePerSecond }) => sum + ratePerSecond, 0);
  const forMs = Math.min(
    Math.max(COUNT.atLeastMs, (1_000 * COUNT.operations) / rate),
    COUNT.atMostMs,
  );
  const count = () => traffic.count(machines, forMs);
  const observer = observers.find((one) => one.system === system.name);
  return traffic.includesPolls && observer !== undefined ? observer.withoutPolls(count) : count();
}
