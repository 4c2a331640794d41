import type { Host } from '../../../core/cluster/machine.ts';
import type { DataModel } from '../../../core/model/system.ts';
import { openFailoverClient } from '../../../protocols/failover-client.ts';
import { type HttpTarget, openHttpSession } from '../../../protocols/http/client.ts';
import { virtualIp } from '../names.ts';

/**
 * After this time the client retries the connection, instead of waiting for the kernel to resend
 * the SYN.
 */
export const CONNECT_WITHIN_MS = 500;
export const BACK_OFF_MS = 50;

/** GET requests to a virtual IP. Each client keeps its connection open. */
export const pageRequests: DataModel = {
  refuses: ({ url, to }) =>
    (url ?? to) === undefined
      ? undefined
      : 'expected the number of an `address`, found `to` or `url`',
  prepare: async () => undefined,
  open: (machines, { clock, timeoutMs, settings: { address = 1 } }) =>
    openFailoverClient({
      clock,
      timeoutMs,
      backOffMs: BACK_OFF_MS,
      machines: [virtualIp(machines, Number(address))],
      connect: (host) => openHttpSession(pageAt(host, machines), CONNECT_WITHIN_MS),
    }),
};

function pageAt(host: Host, machines: readonly Host[]): HttpTarget {
  const expected = machines.map(({ name }) => name);
  return {
    endpoint: { ...host, port: 80 },
    expected,
    outcomeOf: ({ status, headers }) => {
      const machine = `${headers['x-backend'] ?? host.name}`;
      const value = { backend: machine, status, expected };
      if (status === 200) return { type: 'ok', machine, value };
      const error = { code: `HTTP_${status}`, message: `returned by ${machine}` };
      return { type: 'info', machine, value, error };
    },
  };
}
