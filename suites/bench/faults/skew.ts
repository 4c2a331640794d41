import { monotonicClock } from '../../../lib/core/async/clock.ts';
import type { Machine } from '../../../lib/core/cluster/machine.ts';
import type { ImposeOptions } from '../../../lib/core/cluster/network.ts';
import type { Instant } from '../../../lib/core/history/instant.ts';
import { helperRun } from '../../../lib/platforms/docker/api/labels.ts';
import { simultaneously } from '../../../lib/scenario/faults/simultaneously.ts';
import { repeated, type Timing, timingOf } from '../timing.ts';

/** The skew between machines when a network rule is applied to all of them at once. */
export async function ruleSkew(machines: readonly Machine[], repeats: number): Promise<Timing> {
  const spreads = await repeated(repeats, async () => {
    const name = helperRun('bench').run;
    await using cleanUp = new AsyncDisposableStack();
    cleanUp.defer(() => each(machines, ({ network }) => network.lift(name)));
    return await spreadOf(machines, ({ network }, when) =>
      network.impose(name, { kind: 'silence' }, when),
    );
  });
  return timingOf(spreads);
}

/** The skew between machines going silent when all of them lose power at once. */
export async function powerSkew(machines: readonly Machine[], repeats: number): Promise<Timing> {
  const spreads = await repeated(repeats, async () => {
    await using cleanUp = new AsyncDisposableStack();
    cleanUp.defer(() => each(machines, (machine) => machine.powerOn()));
    return await spreadOf(machines, (machine, when) => machine.powerOff(when));
  });
  return timingOf(spreads);
}

async function each(
  machines: readonly Machine[],
  act: (machine: Machine) => Promise<unknown>,
): Promise<void> {
  await Promise.all(machines.map(act));
}

/** From the earliest possible time of the first effect to the latest possible time of the last. */
async function spreadOf(
  machines: readonly Machine[],
  act: (machine: Machine, when: ImposeOptions) => Promise<Instant>,
): Promise<number> {
  const instants: Instant[] = [];
  await simultaneously(machines, monotonicClock, async (machine, when) => {
    const instant = await act(machine, when);
    instants.push(instant);
    return instant;
  });
  const first = Math.min(...instants.map(({ at, uncertaintyMs }) => at - uncertaintyMs));
  const last = Math.max(...instants.map(({ at, uncertaintyMs }) => at + uncertaintyMs));
  return last - first;
}
