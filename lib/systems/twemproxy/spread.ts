import { connect } from 'node:net';
import { json } from 'node:stream/consumers';
import { z } from 'zod';
import { monotonicClock } from '../../core/async/clock.ts';
import { eventually } from '../../core/async/eventually.ts';
import type { Host } from '../../core/cluster/machine.ts';
import { HarnessError } from '../../core/errors/errors.ts';
import { sum } from '../../core/lists.ts';
import { PORTS } from './names.ts';

const WITHIN_MS = 10_000;
const serverSchema = z.object({ requests: z.int() });

/**
 * Rejects if the proxy sent none of the workload's keys to a server of their pool. The loss of that server
 * would cost nothing, and would pass any assertion.
 *
 * @param requests how many requests the proxy has forwarded so far, at least
 */
export async function assertEveryServerUsed({ address }: Host, requests: number): Promise<void> {
  const poll = async () => {
    const signal = AbortSignal.timeout(WITHIN_MS);
    const statistics = await json(connect({ host: address, port: PORTS.statistics, signal }));
    const done = Object.values(Object(statistics))
      .map(serversIn)
      .find((servers) => sum(servers, (one) => one.requests) >= requests);
    return done === undefined ? { state: 'they are not counted yet' } : { done };
  };
  const patience = { clock: monotonicClock, withinMs: WITHIN_MS };
  const servers = await eventually('twemproxy has counted the first requests', poll, patience);
  const idle = servers.filter((server) => server.requests === 0).map(({ name }) => name);
  if (idle.length === 0) return;
  throw new HarnessError(
    'PREPARE',
    `twemproxy sends none of the ${requests} keys of the workload to ${idle.join(' and ')}, so a fault there would not show`,
    { hint: 'Give the workload more keys, or another keyPrefix.' },
  );
}

/** The statistics of a pool have counters of its own, and an object for each server. */
const serversIn = (pool: unknown): readonly { name: string; requests: number }[] =>
  Object.entries(Object(pool)).flatMap(([name, value]) => {
    const { data } = serverSchema.safeParse(value);
    return data === undefined ? [] : [{ name, ...data }];
  });
