import { Agent } from 'node:http';
import type { Machine } from '../../core/cluster/machine.ts';
import { type HttpRequest, requestHttp } from '../../protocols/http/request.ts';
import { issueToken } from './clients/login.ts';
import { API_PORT, administrator } from './names.ts';

/**
 * Twice the number of workers (fixtures/keystone/uwsgi.ini), so that every worker gets a request.
 */
const AT_A_TIME = 4;

/**
 * Sends a Keystone the requests that clients will send, so that every worker has loaded the code for them.
 * A worker's first responses take seconds, later ones tens of milliseconds. With three cold Keystones on
 * two CPUs, a load would queue up faster than they warm up.
 *
 * @param withinMs the limit for each response; throws if one takes longer
 */
export async function warmUp({ name, address }: Machine, withinMs: number): Promise<void> {
  const agent = new Agent();
  const endpoint = { name, address, port: API_PORT };
  try {
    const token = await issueToken(endpoint, { scope: 'project', withinMs });
    for (const question of warmUpRequests(name, token)) {
      const asked = Array.from({ length: AT_A_TIME }, (_, number) =>
        requestHttp({ ...endpoint, ...question(number) }, { agent, withinMs }),
      );
      await Promise.all(asked);
    }
  } finally {
    agent.destroy();
  }
}

/**
 * The warm-up requests, in order. A duplicate project is rejected late enough to warm up the same
 * code.
 */
function warmUpRequests(name: string, token: string): readonly ((number: number) => HttpRequest)[] {
  const headers = { 'x-auth-token': token, 'x-subject-token': token };
  const domain = administrator.domain;
  const create = (number: number): HttpRequest => ({
    path: '/v3/projects',
    method: 'POST',
    headers: { ...headers, 'content-type': 'application/json' },
    body: JSON.stringify({ project: { name: `warm-${name}-${number}`, domain_id: domain } }),
  });
  const validate = () => ({ path: '/v3/auth/tokens', headers });
  return [validate, create, validate];
}
