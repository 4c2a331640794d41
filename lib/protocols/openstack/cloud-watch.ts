import { monotonicClock as clock } from '../../core/async/clock.ts';
import type { System } from '../../core/model/system.ts';
import type { Members } from '../members.ts';
import { serverOn } from '../servers.ts';
import type { Cloud } from './cloud.ts';
import { watchNode } from './keystone/watch.ts';

/** A status check may wait in the same queue as the load. */
const POLL_WITHIN_MS = 5_000;

/** With a poll every 2 s, this is each second one. */
const REFRESH_AFTER_MS = 3_000;

/** Polls the Keystones of a user's cloud. One that reaches its database is also asked for the catalogue. */
export function cloudWatch({ nodes }: Members, cloud: Cloud): System['watch'] {
  let refreshAt = 0;
  return (machine) => {
    const node = serverOn(nodes, machine);
    const api = () => cloud.keystoneAt(node, machine);
    const watcher = watchNode(machine.name, {
      api,
      logIn: async (withinMs) =>
        (await cloud.account.logIn([await api()], { scope: 'none', withinMs })).id,
      answerWithinMs: POLL_WITHIN_MS,
      giveUpAfterMs: POLL_WITHIN_MS,
    });
    const refresh = async (): Promise<void> => {
      refreshAt = Number.POSITIVE_INFINITY;
      await cloud.refresh(node, machine).catch(() => 'the clients keep their catalogue');
      refreshAt = clock.now() + REFRESH_AFTER_MS;
    };
    return {
      ...watcher,
      observe: async () => {
        const seen = await watcher.observe();
        if (!seen.reachable) cloud.findAgain(node, machine);
        else if (seen.state['database'] === 'reached' && clock.now() >= refreshAt) void refresh();
        return seen;
      },
    };
  };
}
