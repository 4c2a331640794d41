import { monotonicClock } from '../../../lib/core/async/clock.ts';
import type { Machine } from '../../../lib/core/cluster/machine.ts';
import { helperRun } from '../../../lib/platforms/docker/api/labels.ts';
import { repeated, type Timing, timingOf } from '../timing.ts';

/**
 * The time from the command for a network rule until it is certain to be in effect on one machine.
 */
export async function ruleLatency(machine: Machine, repeats: number): Promise<Timing> {
  const { network } = machine;
  const times = await repeated(repeats, async () => {
    const name = helperRun('bench').run;
    await using cleanUp = new AsyncDisposableStack();
    cleanUp.defer(() => network.lift(name).then(() => undefined));
    const orderedAt = monotonicClock.now();
    const { at, uncertaintyMs } = await network.impose(name, { kind: 'silence' });
    return at + uncertaintyMs - orderedAt;
  });
  return timingOf(times);
}
