import { Agent } from 'node:http';
import { z } from 'zod';
import type { Host } from '../../../core/cluster/machine.ts';
import type {
  Client,
  DataModel,
  Outcome,
  WorkloadClientOptions,
} from '../../../core/model/system.ts';
import {
  type HttpRequest,
  type HttpResponse,
  requestHttp,
} from '../../../protocols/http/request.ts';
import { classifyError, classifyResponse, isFromKeystone } from '../errors.ts';
import { API_PORT, HARNESS_USER, KEYSTONE } from '../names.ts';
import { endpointAt } from './address.ts';
import { logIn } from './login.ts';

/** Fernet counts whole seconds. */
const ROUNDING_MS = 2_000;

const issuedSchema = z.object({
  token: z.object({ issued_at: z.coerce.date(), expires_at: z.coerce.date() }),
});

interface Held {
  readonly token: string;
  readonly since: number;
  readonly validForMs: number;
}

/**
 * The data model `held-tokens`. Requests rotate over the endpoints, so a token is validated by
 * nodes that did not issue it.
 */
export const keystoneHeldTokens = (
  endpoints: (machines: readonly Host[]) => readonly string[],
): DataModel => ({
  prepare: async () => undefined,
  open: (machines, options) => tokenClient(endpoints(machines), options),
});

function tokenClient(
  addresses: readonly string[],
  { clock, timeoutMs, settings }: WorkloadClientOptions,
): Client {
  const held: Held[] = [];
  const agent = new Agent();
  let turn = 0;
  const ask = (request: HttpRequest): Promise<HttpResponse> => {
    turn += 1;
    const endpoint = endpointAt(addresses[turn % addresses.length] ?? '', API_PORT);
    return requestHttp({ ...endpoint, ...request }, { agent, withinMs: timeoutMs });
  };
  /**
   * Validates a token once for each of three nodes behind an address, and stops at the first
   * rejection.
   */
  const show = async (
    { token, since, validForMs }: Held,
    times = Math.max(3, addresses.length),
  ): Promise<Outcome> => {
    const answer = await ask({
      path: '/v3/auth/tokens',
      headers: { 'x-auth-token': token, 'x-subject-token': token },
    });
    const refused = [401, 404].includes(answer.status) && isFromKeystone(answer.headers);
    if (!refused && answer.status !== 200) return classifyResponse(answer);
    if (!refused && times > 1) return show({ token, since, validForMs }, times - 1);
    const ageMs = Math.round(clock.now() - since);
    const judged = ageMs < validForMs - ROUNDING_MS ? { value: { refused, ageMs } } : {};
    return { type: 'ok', machine: KEYSTONE, ...judged };
  };
  const invoke = async (): Promise<Outcome> => {
    const since = clock.now();
    const answer = await ask(logIn('none', HARNESS_USER));
    if (answer.status !== 201) return classifyResponse(answer);
    const { issued_at, expires_at } = issuedSchema.parse(JSON.parse(answer.body)).token;
    const validForMs = expires_at.getTime() - issued_at.getTime();
    held.push({ token: `${answer.headers['x-subject-token']}`, since, validForMs });
    const last = held.findLastIndex((one) => since - one.since >= Number(settings['heldForMs']));
    const due = held.splice(0, last + 1).at(-1);
    return due === undefined ? { type: 'ok', machine: KEYSTONE } : show(due);
  };
  return {
    invoke: () => invoke().catch(classifyError),
    [Symbol.asyncDispose]: async () => agent.destroy(),
  };
}
