import { monotonicClock } from '../../../lib/core/async/clock.ts';
import { watchBeats } from '../faults/heartbeats.ts';
import { repeated, type Timing, timingOf } from '../timing.ts';
import type { PlainContainers } from './containers.ts';
import type { Baseline } from './docker-faults.ts';

/** The last heartbeat has arrived through Docker after this time. */
const HEARD_AFTER_MS = 100;

/** The latency of a baseline fault on one container, from command to effect. */
export async function plainLatency(
  way: Baseline,
  plain: PlainContainers,
  repeats: number,
): Promise<Timing> {
  const times = await repeated(repeats, async () => {
    const { orderedAt, effects } = await injectBaseline(way, plain, plain.names.slice(0, 1));
    return Math.min(...effects) - orderedAt;
  });
  return timingOf(times);
}

/** The skew between containers when a baseline fault is applied to all of them concurrently. */
export async function plainSkew(
  way: Baseline,
  plain: PlainContainers,
  repeats: number,
): Promise<Timing> {
  const spreads = await repeated(repeats, async () => {
    const { effects } = await injectBaseline(way, plain, plain.names);
    return Math.max(...effects) - Math.min(...effects);
  });
  return timingOf(spreads);
}

/** Wall times, ms. */
interface BaselineResult {
  readonly orderedAt: number;
  readonly effects: readonly number[];
}

async function injectBaseline(
  way: Baseline,
  plain: PlainContainers,
  containers: readonly string[],
): Promise<BaselineResult> {
  await using cleanUp = new AsyncDisposableStack();
  cleanUp.defer(async () => {
    await Promise.all(containers.map((container) => way.heal(plain, container)));
  });
  if (way.tells === 'itself') {
    const orderedAt = monotonicClock.wallTime();
    const effects = await Promise.all(containers.map((container) => way.harm(plain, container)));
    return { orderedAt, effects };
  }
  const watch = async (container: string) => cleanUp.use(await watchBeats(plain.docker, container));
  const beats = await Promise.all(containers.map(watch));
  const orderedAt = monotonicClock.wallTime();
  await Promise.all(containers.map((container) => way.harm(plain, container)));
  await monotonicClock.sleep(HEARD_AFTER_MS);
  return { orderedAt, effects: beats.map((beat) => beat.last()) };
}
