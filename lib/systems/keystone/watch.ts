import { Agent } from 'node:http';
import { monotonicClock } from '../../core/async/clock.ts';
import { within } from '../../core/async/within.ts';
import type { Machine } from '../../core/cluster/machine.ts';
import type { Observation, Watcher } from '../../core/model/system.ts';
import { requestHttp } from '../../protocols/http/request.ts';
import { issueToken } from './clients/login.ts';
import { API_PORT } from './names.ts';

/** A node that has not responded within this time counts as unresponsive in this poll. */
const ANSWER_WITHIN_MS = 500;

/**
 * A request stays pending for this long, and no new one is sent meanwhile. Otherwise a hung node
 * would have to process all of them when it recovers.
 */
const GIVE_UP_AFTER_MS = 2_000;

/**
 * The database check costs Keystone half as much as a token validation, and more without a cache.
 * The database's return ends a recovery time, so it is polled more often while it is down.
 */
const ASK_DATABASE_EVERY_MS = { whileReached: 1_000, else: 500 };

/** A login is slower than other requests, and is done once. */
const LOG_IN_WITHIN_MS = 10_000;

/**
 * Polls one Keystone with two requests. The version needs no database. The list of regions is never
 * cached and takes one small query, so it returns 500 if the database is down and hangs if the
 * database hangs. All nodes are equal and have no role.
 */
export function watchKeystone(machine: Machine): Watcher {
  const agent = new Agent();
  const { name } = machine;
  const endpoint = () => ({ name, address: machine.address, port: API_PORT });
  const get = async (path: string, headers: Readonly<Record<string, string>>): Promise<number> => {
    const how = { agent, withinMs: GIVE_UP_AFTER_MS };
    return (await requestHttp({ ...endpoint(), path, headers }, how)).status;
  };
  const askApi = singleFlight(() => get('/v3', {}));
  const database = watchDatabase({
    logIn: () => issueToken(endpoint(), { scope: 'none', withinMs: LOG_IN_WITHIN_MS, agent }),
    ask: (token) => get('/v3/regions', { 'x-auth-token': token }),
  });
  return {
    observe: async () => {
      const status = await askApi();
      if (status === 200) await within(monotonicClock, ANSWER_WITHIN_MS, database.poll());
      return observationOf(name, status, status === 200 ? database.state : 'not known');
    },
    [Symbol.asyncDispose]: async () => agent.destroy(),
  };
}

function observationOf(name: string, status: number | undefined, database: string): Observation {
  const reachable = status === 200;
  return {
    reachable,
    role: 'none',
    members: [name],
    state: {
      api: status === undefined ? 'no answer' : `answers ${status}`,
      database,
    },
  };
}

/**
 * Returns undefined while there is no response. The request stays pending until it completes or
 * times out.
 */
function singleFlight(ask: () => Promise<number>): () => Promise<number | undefined> {
  let pending: Promise<number | undefined> | undefined;
  return async () => {
    pending ??= ask()
      .catch(() => undefined)
      .finally(() => {
        pending = undefined;
      });
    const answer = await within(monotonicClock, ANSWER_WITHIN_MS, pending);
    return answer === 'late' ? undefined : answer.value;
  };
}

interface DatabaseRequests {
  readonly logIn: () => Promise<string>;
  readonly ask: (token: string) => Promise<number>;
}

/** Checks the database periodically, one request at a time. */
function watchDatabase({ logIn, ask }: DatabaseRequests): {
  poll(): Promise<void>;
  readonly state: string;
} {
  let token: string | undefined;
  let state = 'not asked yet';
  let askedAt = Number.NEGATIVE_INFINITY;
  let asking = false;
  const question = async (): Promise<string> => {
    token ??= await logIn();
    const status = await ask(token);
    if (status === 401) token = undefined;
    return status === 200 ? 'reached' : `not reached: ${status}`;
  };
  const settle = (found: string): void => {
    state = found;
    asking = false;
  };
  return {
    get state() {
      return asking && monotonicClock.now() - askedAt > GIVE_UP_AFTER_MS ? 'no answer' : state;
    },
    poll: async () => {
      const everyMs = ASK_DATABASE_EVERY_MS[state === 'reached' ? 'whileReached' : 'else'];
      if (asking || monotonicClock.now() - askedAt < everyMs) return;
      asking = true;
      askedAt = monotonicClock.now();
      await question().then(settle, () => settle('no answer'));
    },
  };
}
