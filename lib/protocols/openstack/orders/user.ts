import type { z } from 'zod';
import { wordsOf } from '../../../core/errors/client-errors.ts';
import { codeOf } from '../../../core/errors/errors.ts';
import { parseJsonAnswer } from '../../../core/errors/unreadable-answer.ts';
import type { HttpRequest, HttpResponse } from '../../http/request.ts';
import { type Api, connectApi, jsonRequest } from '../api.ts';
import type { ApiService } from '../resources/services.ts';
import { RequestError, requestErrorOf } from './errors.ts';

const CONNECT_WITHIN_MS = 1_000;

/** The first version of Nova's API in which a server may have no network. */
const NOVA_VERSION = { 'x-openstack-nova-api-version': '2.37' };

/** A client of the APIs. Every unsuccessful request throws a `RequestError`. */
export interface User {
  get<T>(api: ApiService, path: string, answer: z.ZodType<T>): Promise<T>;
  post<T>(api: ApiService, path: string, body: object, answer: z.ZodType<T>): Promise<T>;
  ask(api: ApiService, request: HttpRequest): Promise<HttpResponse>;
}

export interface UserOptions {
  readonly apisOf: (service: ApiService) => readonly Api[] | Promise<readonly Api[]>;
  readonly logIn: () => Promise<string>;
  /** The timeout for each response. */
  readonly withinMs: number;
}

/**
 * Logs in at the first request, and again after its token was rejected. Each request uses a new
 * connection.
 */
export function openUser({ apisOf, logIn, withinMs }: UserOptions): User {
  let token: string | undefined;
  const ask: User['ask'] = async (api, request) => {
    token ??= await logIn().catch(notSent);
    const headers = { ...request.headers, ...NOVA_VERSION, 'x-auth-token': token };
    const connection = await connectApi(await apisOf(api), CONNECT_WITHIN_MS).catch(notSent);
    const answer = await connection
      .ask({ ...request, headers }, withinMs)
      .catch(notAnswered)
      .finally(connection.destroy);
    if (answer.status === 401) token = undefined;
    if (answer.status >= 300) throw requestErrorOf(api.name, answer);
    return answer;
  };
  return {
    ask,
    get: async (api, path, answer) =>
      parseJsonAnswer(`${path} of ${api.name}`, (await ask(api, { path })).body, answer),
    post: async (api, path, body, answer) => {
      const reported = await ask(api, jsonRequest('POST', path, body));
      return parseJsonAnswer(`${path} of ${api.name}`, reported.body, answer);
    },
  };
}

function notSent(thrown: unknown): never {
  throw new RequestError('fail', 'NOT_SENT', `not sent: ${wordsOf(thrown)}`);
}

function notAnswered(thrown: unknown): never {
  throw new RequestError('info', codeOf(thrown), wordsOf(thrown));
}
