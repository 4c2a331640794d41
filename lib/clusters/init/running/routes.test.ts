import { expect, test } from 'vitest';
import { monotonicClock } from '../../../core/async/clock.ts';
import type { TraceOptions } from '../../../model/deployment/inspector.ts';
import type { Access } from '../../../protocols/discovery.ts';
import { postgresql } from '../../../protocols/postgresql/protocol.ts';
import { type RouteOptions, traceRoutes } from './routes.ts';

test.for(['127.0.0.0/8', '::1', 'a socket'])(
  'a pooler that uses %s leads to the server on its own machine, and a few large packets make no proxy',
  async (way) => {
    const portBehindSocket = async ({ server }: Access) =>
      way === 'a socket' && server.port === 6432 ? 5432 : undefined;
    const protocol = { ...postgresql, discovery: { portBehindSocket } };
    const reachable = ['10.0.0.1', '10.0.0.2'];
    const listeners = reachable.flatMap((address, index) =>
      [5432, 6432].map((port) => {
        const machine = `m${index}`;
        return { id: `${machine}/${port}`, machine, address, addresses: [address], port, protocol };
      }),
    );
    const trace = async ({ from, to }: TraceOptions) =>
      from.endsWith('6432')
        ? to.flatMap((one) => (one.address === way ? { ...one, bytes: 50_000 } : []))
        : // The TLS handshakes of a monitor on the server's machine.
          to.slice(-1).map((one) => ({ ...one, bytes: 3_500 }));
    const options = {
      listeners,
      logins: new Map(listeners.map((one) => [one, {}])),
      inspector: { trace },
      clock: monotonicClock,
      plan: { reachable },
      machines: [{ address: '198.18.0.1' }],
    };
    const routes = await traceRoutes(options as unknown as RouteOptions, []);
    expect([...routes].map((route) => route.flat().map(({ id }) => id))).toEqual([
      ['m0/6432', 'm0/5432'],
      ['m1/6432', 'm1/5432'],
    ]);
  },
);
