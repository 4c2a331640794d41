import type { Machine } from '../../../../model/cluster/machine.ts';
import type { Watcher } from '../../../../model/scenario/system.ts';
import { Agent } from '../../../../protocols/http/node-http.ts';
import { requestHttp } from '../../../../protocols/http/request.ts';
import type { Daemon } from '../daemons.ts';

/** Long, because the request queues in the single process of an API. */
const ANSWER_WITHIN_MS = 5_000;

/** Polls an API's list of versions. That uses neither the database nor the broker. */
export const watchApi = ({ name, address }: Machine, daemon: Daemon): Watcher => ({
  observe: async () => {
    const reachable = await listsVersions(address, daemon);
    return { reachable, role: 'none', members: reachable ? [name] : [], state: {} };
  },
  [Symbol.asyncDispose]: async () => undefined,
});

/** Cinder and Glance return 300, the others 200. */
export const listsVersions = (address: string, { port }: Daemon): Promise<boolean> =>
  requestHttp(
    { address, port, path: '/' },
    { agent: new Agent(), withinMs: ANSWER_WITHIN_MS },
  ).then(
    ({ status }) => status === 200 || status === 300,
    () => false,
  );
