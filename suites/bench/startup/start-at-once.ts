import { allAfterSettled } from '../../../lib/core/async/all-after-settled.ts';
import { eventually, type PollResult } from '../../../lib/core/async/eventually.ts';
import type { Machine } from '../../../lib/core/cluster/machine.ts';
import type { FormOptions, System } from '../../../lib/core/model/system.ts';
import type { Topology } from '../../../lib/core/model/topology.ts';

const FORM_WITHIN_MS = 120_000;

/** Replaces a system's optimised start sequence: starts every service at once and waits. */
export function formedAtOnce(topology: Topology): Topology {
  const systems = topology.systems.map((system) => ({
    ...system,
    form: (machines: readonly Machine[], options: FormOptions) =>
      startAtOnce(system, machines, options),
  }));
  return { ...topology, systems };
}

async function startAtOnce(
  system: System,
  machines: readonly Machine[],
  { clock, signal }: FormOptions,
): Promise<void> {
  await allAfterSettled(
    machines.flatMap(({ services }) => services).map((service) => service.start()),
  );
  await using cleanUp = new AsyncDisposableStack();
  const watchers = machines.map((machine) => ({
    name: machine.name,
    watcher: cleanUp.use(system.watch(machine, machines)),
  }));
  const poll = async (): Promise<PollResult<true>> => {
    const observations = await Promise.all(
      watchers.map(async ({ name, watcher }) => [name, await watcher.observe()] as const),
    );
    const { full, detail } = system.redundancy(new Map(observations));
    return full ? { done: true } : { state: detail };
  };
  await eventually(`${system.name} has full redundancy`, poll, {
    clock,
    signal,
    everyMs: 20,
    withinMs: FORM_WITHIN_MS,
  });
}
