import { Agent } from 'node:http';
import { askHttp } from '../../core/http.ts';
import type { Machine } from '../../core/machine.ts';
import type { Watcher } from '../../core/system.ts';
import type { Daemon } from './daemons.ts';

/** The question waits for its turn in the one process of an API. */
const ANSWER_WITHIN_MS = 5_000;

/** Watches one API by the list of its versions, which it has out of itself: that says nothing of database or broker. */
export const watchApi = ({ name, address }: Machine, daemon: Daemon): Watcher => ({
  observe: async () => {
    const reachable = await listsVersions(address, daemon);
    return { reachable, role: 'none', members: reachable ? [name] : [], state: {} };
  },
  [Symbol.asyncDispose]: async () => undefined,
});

/** Cinder and Glance answer 300, the others 200. */
export const listsVersions = (address: string, { port }: Daemon): Promise<boolean> =>
  askHttp({ address, port, path: '/' }, { agent: new Agent(), withinMs: ANSWER_WITHIN_MS }).then(
    ({ status }) => status === 200 || status === 300,
    () => false,
  );
