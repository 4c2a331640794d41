import { monotonicClock } from '../../../core/async/clock.ts';
import { within } from '../../../core/async/within.ts';
import { wordsOf } from '../../../core/errors/client-errors.ts';
import { unreadableField } from '../../../core/errors/unreadable-answer.ts';
import type { Observation, Redundancy, States, Watcher } from '../../../model/scenario/system.ts';
import { type Api, send } from '../api.ts';

export interface WatchOptions {
  api(): Promise<Api>;
  /** Gets a token from this node. */
  logIn(withinMs: number): Promise<string>;
  /** A node that has not responded within this time counts as unresponsive in this poll. */
  readonly answerWithinMs: number;
  /**
   * A request stays pending for this long, and no new one is sent meanwhile. Otherwise a hung node
   * would have to process all of them when it recovers.
   */
  readonly giveUpAfterMs: number;
}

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
export function watchNode(
  name: string,
  { api, logIn, answerWithinMs, giveUpAfterMs }: WatchOptions,
): Watcher {
  const get = async (path: string, headers: Readonly<Record<string, string>>): Promise<number> =>
    (await send([await api()], { path, headers }, giveUpAfterMs)).status;
  const askApi = singleFlight(() => get('/v3', {}), answerWithinMs);
  const database = watchDatabase({
    giveUpAfterMs,
    logIn: () => logIn(LOG_IN_WITHIN_MS),
    ask: (token) => get('/v3/regions', { 'x-auth-token': token }),
  });
  return {
    observe: async () => {
      const status = await askApi();
      if (typeof status === 'object')
        return { ...observationOf(name, undefined, 'not known'), ...status };
      if (status !== 200) return observationOf(name, status, 'not known');
      await within(monotonicClock, answerWithinMs, database.poll());
      return { ...observationOf(name, status, database.state), ...database.failure };
    },
    [Symbol.asyncDispose]: async () => undefined,
  };
}

export const KEYSTONE_STATES: States = {
  api: ['answers *', 'no answer'],
  database: ['reached', 'not reached: *', 'no answer', 'not asked yet', 'not known'],
};

type Failure = Pick<Observation, 'error' | 'unreadable'>;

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
function singleFlight(
  ask: () => Promise<number>,
  withinMs: number,
): () => Promise<number | Failure | undefined> {
  let pending: Promise<number | Failure> | undefined;
  return async () => {
    pending ??= ask()
      .catch((thrown: unknown) => ({ error: wordsOf(thrown) }))
      .finally(() => {
        pending = undefined;
      });
    const answer = await within(monotonicClock, withinMs, pending);
    return answer === 'late' ? undefined : answer.value;
  };
}

interface DatabaseRequests extends Pick<WatchOptions, 'giveUpAfterMs'> {
  readonly logIn: () => Promise<string>;
  readonly ask: (token: string) => Promise<number>;
}

/** Checks the database periodically, one request at a time. */
function watchDatabase({ logIn, ask, giveUpAfterMs }: DatabaseRequests): {
  poll(): Promise<void>;
  readonly state: string;
  readonly failure: Failure;
} {
  let token: string | undefined;
  let state = 'not asked yet';
  let askedAt = Number.NEGATIVE_INFINITY;
  let asking = false;
  let failure: Failure = {};
  const question = async (): Promise<string> => {
    token ??= await logIn();
    const status = await ask(token);
    if (status === 401) token = undefined;
    return status === 200 ? 'reached' : `not reached: ${status}`;
  };
  const settle = (found: string, why: Failure = {}): void => {
    failure = why;
    state = found;
    asking = false;
  };
  return {
    get state() {
      return asking && monotonicClock.now() - askedAt > giveUpAfterMs ? 'no answer' : state;
    },
    get failure() {
      return failure;
    },
    poll: async () => {
      const everyMs = ASK_DATABASE_EVERY_MS[state === 'reached' ? 'whileReached' : 'else'];
      if (asking || monotonicClock.now() - askedAt < everyMs) return;
      asking = true;
      askedAt = monotonicClock.now();
      await question().then(settle, (thrown: unknown) =>
        settle('no answer', { error: wordsOf(thrown), ...unreadableField(thrown) }),
      );
    },
  };
}

/** Redundancy is full if every node responds and reaches its database. */
export function keystoneRedundancy(observations: ReadonlyMap<string, Observation>): Redundancy {
  const seen = [...observations.values()];
  const answering = seen.filter(({ reachable }) => reachable);
  const served = answering.filter(({ state }) => state['database'] === 'reached');
  return {
    full: served.length === seen.length,
    detail: `${answering.length} of ${seen.length} answer, ${served.length} with a database`,
  };
}
