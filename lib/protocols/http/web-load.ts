import { monotonicClock } from '../../core/async/clock.ts';
import {
  type Access,
  exchange,
  type FoundLoad,
  type LoadSearch,
  type NoLoad,
  PADDING,
} from '../discovery.ts';
import type { Line } from '../line.ts';
import { firstOf } from '../servers.ts';

/** A page of an application costs far more than an insert. The second rate is for a slow or rate-limited one. */
const RATES: readonly number[] = [15, 3];
const LOAD_SECONDS = 5;

/** nginx avoids a server for 10 s after it was blocked to find its backup. */
const RECOVERS_WITHIN_MS = 11_000;

/**
 * Finds a request that succeeds, that no cache answers, and that is served at twice the proposed rate.
 * Otherwise a run would measure its own load.
 */
export async function findWebLoad(search: LoadSearch): Promise<FoundLoad | NoLoad> {
  const { clock, signal, front, healthCheck, reachesNodes } = search;
  const { login: known, server } = front;
  // An application may refuse other names than the one by which its owner reaches it.
  const hosts = known.vhost === undefined ? [known, { vhost: 'localhost' }] : [known];
  // A page for health checks often works without the database, so it is the second choice.
  const paths = new Set(['/', /https?:\/\/[^/\s]+(\/[\w./-]*)/.exec(healthCheck)?.[1] ?? '/']);
  let problem = '';
  let lacksRequest = true;
  for (const [attempt, ratePerSecond] of [firstOf(RATES), ...RATES].entries()) {
    await clock.sleep(attempt === 0 ? 0 : RECOVERS_WITHIN_MS, signal);
    let redirected: FoundLoad | undefined;
    for (const request of [...paths].flatMap((path) => hosts.map((host) => ({ ...host, path })))) {
      const { path, vhost } = request;
      const { failure, status, isServerError } = await tryLoad(
        { ...front, login: request },
        2 * ratePerSecond,
        search,
      );
      if (failure === undefined && (await reachesNodes(request))) {
        const lines = [
          ...(vhost ? [{ key: 'vhost', value: vhost }] : []),
          requestLine(path, status),
        ];
        if (status < 300) return { load: { ratePerSecond }, lines };
        redirected ??= { load: { ratePerSecond }, lines };
        continue;
      }
      problem = `GET ${path} at ${server.id} ${failure ?? 'is answered without asking the nodes'}`;
      lacksRequest = !isServerError;
    }
    if (redirected !== undefined) return redirected;
  }
  const advice = 'set `request` to one that the nodes serve (docs/reference/protocols/http.md)';
  return { problem: `${problem}; ${advice}`, lacksRequest };
}

/**
 * The line `request`. Status 3xx is marked for the user, because a server sends a redirect or a list of versions
 * without doing real work.
 */
function requestLine(path: string, status: number): Line {
  const advice =
    'name a request that does real work, such as a login (docs/reference/protocols/http.md)';
  const line = { key: 'request', value: { path } };
  return status < 300
    ? { ...line, comment: `a proposal: ${advice}` }
    : { ...line, todo: `GET ${path} gets only status ${status}; ${advice}` };
}

interface TriedLoad {
  /** The first one. */
  readonly failure: string | undefined;
  /** The highest one of a success. */
  readonly status: number;
  readonly isServerError: boolean;
}

async function tryLoad(
  access: Access,
  ratePerSecond: number,
  { clock, signal }: LoadSearch,
): Promise<TriedLoad> {
  let isServerError = false;
  let highest = 0;
  let failure: string | undefined;
  const sent: Promise<void>[] = [];
  while (failure === undefined && sent.length < LOAD_SECONDS * ratePerSecond) {
    sent.push(
      exchange(access.endpoint, largeRequest(access)).then((answer) => {
        const [, status] = answer.split(/\s/);
        if (Number(status) < 400) highest = Math.max(highest, Number(status));
        else failure ??= status ? `gets status ${status}` : 'gets no answer';
        isServerError ||= Number(status) >= 500;
      }),
    );
    await clock.sleep(1_000 / ratePerSecond, signal);
  }
  await Promise.all(sent);
  return { failure, status: highest, isServerError };
}

export function largeRequest({ server, login }: Access): string {
  const { vhost = `${server.host}:${server.port}` } = login;
  // Until a page is chosen, the query keeps a cache from answering.
  const path = login.path ?? `/?blackstart=${monotonicClock.now()}`;
  return httpRequest(vhost, path, `X-Padding: ${PADDING}\r\n`);
}

/** An HTTP request as the workload sends it. */
export const httpRequest = (host: string, path: string, headers = ''): string =>
  `GET ${path} HTTP/1.1\r\nHost: ${host}\r\nConnection: close\r\n${headers}\r\n`;
