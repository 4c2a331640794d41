import { monotonicClock } from '../../core/async/clock.ts';
import { within } from '../../core/async/within.ts';
import type { ManagementApi } from './node-status.ts';

/** A node stops responding within this time once it has decided to pause. Measured: 0.1 s. */
const STOPS_WITHIN_MS = 2_000;

const ANSWER_WITHIN_MS = 10_000;

const SETTINGS = `{application:get_key(rabbit, vsn), application:get_env(rabbit, cluster_partition_handling, ignore),
  application:get_env(kernel, net_setuptime, 7)}.`;

/**
 * How long a node that has lost its majority may take to pause. With pause_minority, RabbitMQ 3.12 and later first try to
 * connect to the lost peers, up to twice (rabbit_node_monitor, alive_nodes). A node that
 * does not report these settings gets no time for that.
 */
export async function pausesWithinMs({ exec }: Pick<ManagementApi, 'exec'>): Promise<number> {
  const asked = exec(['rabbitmqctl', 'eval', SETTINGS]);
  const answer = await within(monotonicClock, ANSWER_WITHIN_MS, asked).catch(() => 'late' as const);
  const [, major, minor, connectSeconds] =
    /"(\d+)\.(\d+)[^"]*"\},\s*pause_minority,\s*([\d.]+)\}/.exec(
      answer === 'late' ? '' : answer.value.output,
    ) ?? [];
  const connects = Number(major) > 3 || Number(minor) >= 12;
  return STOPS_WITHIN_MS + (connects ? 2 * Number(connectSeconds) * 1_000 : 0);
}
