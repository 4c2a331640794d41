import type { Host } from '../../../core/cluster/machine.ts';
import { codeOf, messageOf } from '../../../core/errors/errors.ts';
import type { DataModel } from '../../../core/model/system.ts';
import { openFailoverClient, type Session } from '../../../protocols/failover-client.ts';
import { connectHttp } from '../../../protocols/http/connection.ts';
import { virtualIp } from '../names.ts';

/**
 * After this time the client retries the connection, instead of waiting for the kernel to resend
 * the SYN.
 */
export const CONNECT_WITHIN_MS = 500;
export const BACK_OFF_MS = 50;
/** Long enough for the client's own timeout to expire first. */
const ANSWER_WITHIN_MS = 60_000;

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
      connect: (host) =>
        openSession(
          host,
          machines.map(({ name }) => name),
        ),
    }),
};

async function openSession(host: Host, expected: string[]): Promise<Session> {
  const connection = await connectHttp({ ...host, port: 80 }, CONNECT_WITHIN_MS);
  return {
    get broken() {
      return connection.closed;
    },
    destroy: connection.destroy,
    execute: async ({ value: path }) => {
      try {
        const { status, headers } = await connection.ask(
          { path: `${path ?? '/'}` },
          ANSWER_WITHIN_MS,
        );
        const machine = `${headers['x-backend'] ?? host.name}`;
        const value = { backend: machine, status, expected };
        if (status === 200) return { type: 'ok', machine, value };
        return {
          type: 'info',
          machine,
          value,
          error: { code: `HTTP_${status}`, message: `returned by ${machine}` },
        };
      } catch (thrown) {
        connection.destroy();
        const error = { code: codeOf(thrown), message: messageOf(thrown) };
        return { type: 'info', error, value: { backend: null, status: null, expected } };
      }
    },
  };
}
