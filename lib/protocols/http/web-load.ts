import { firstOf } from '../../deployment/directory.ts';
import type { WebLoad } from '../../deployment/init/findings.ts';
import type { Listener } from '../../deployment/init/running/project.ts';
import {
  type RouteOptions,
  reachedFrom,
  requestPage,
} from '../../deployment/init/running/routes.ts';
import { serviceIn } from '../../platforms/compose/project/project.ts';

/** A page of an application costs far more than an insert. The second rate is for a slow or rate-limited one. */
const RATES: readonly number[] = [15, 3];
const LOAD_SECONDS = 5;

/** nginx avoids a server for 10 s after it was blocked to find its backup. */
const RECOVERS_WITHIN_MS = 11_000;

/**
 * Finds a request that succeeds, that no cache answers, and that is served at twice the proposed rate.
 * Otherwise a run would measure its own load. Resolves to the reason if there is none.
 */
export async function webLoadFor(
  nodes: readonly Listener[],
  entry: Listener | undefined,
  options: RouteOptions,
): Promise<(WebLoad & { readonly vhost?: string }) | string> {
  const { clock, signal, logins, read } = options;
  const front = entry ?? firstOf(nodes);
  const known = logins.get(front) ?? {};
  // An application may refuse other names than the one by which its owner reaches it.
  const hosts = known.vhost === undefined ? [known, { vhost: 'localhost' }] : [known];
  const check = JSON.stringify(
    serviceIn(read.project, firstOf(nodes).service)['healthcheck'] ?? '',
  );
  const paths = new Set([/https?:\/\/[^/\s]+(\/[\w./-]*)/.exec(check)?.[1] ?? '/', '/']);
  let problem = '';
  for (const [attempt, ratePerSecond] of [firstOf(RATES), ...RATES].entries()) {
    await clock.sleep(attempt === 0 ? 0 : RECOVERS_WITHIN_MS, signal);
    for (const request of [...paths].flatMap((path) => hosts.map((host) => ({ ...host, path })))) {
      const asking = { ...options, logins: new Map([[front, request]]) };
      const failure = await firstFailure(front, 2 * ratePerSecond, asking);
      if (
        failure === undefined &&
        (entry === undefined || (await reachedFrom(entry, [], asking)).length > 0)
      )
        return { ...request, ratePerSecond };
      problem = `GET ${request.path} at ${front.id} ${failure ?? 'is answered without asking the nodes'}`;
    }
  }
  return problem;
}

async function firstFailure(
  server: Listener,
  ratePerSecond: number,
  options: RouteOptions,
): Promise<string | undefined> {
  let failure: string | undefined;
  const sent: Promise<void>[] = [];
  while (failure === undefined && sent.length < LOAD_SECONDS * ratePerSecond) {
    sent.push(
      requestPage(server, options).then((answer) => {
        const [, status] = answer.split(/\s/);
        if (!(Number(status) < 400))
          failure ??= status ? `gets status ${status}` : 'gets no answer';
      }),
    );
    await options.clock.sleep(1_000 / ratePerSecond, options.signal);
  }
  await Promise.all(sent);
  return failure;
}
