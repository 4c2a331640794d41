import type { IncomingHttpHeaders } from 'node:http';
import type { z } from 'zod';
import { parseJsonAnswer } from '../../core/errors/unreadable-answer.ts';
import { shortLine } from '../../core/text/short-line.ts';
import { Agent, request } from './node-http.ts';

/** An HTTP request. The default method is GET. */
export interface HttpRequest {
  readonly path: string;
  readonly method?: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
}

/** A request with the server that it goes to. */
export interface AddressedHttpRequest extends HttpRequest {
  readonly address: string;
  readonly port: number;
}

export interface HttpResponse {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  readonly body: string;
}

/**
 * Sends a request on a connection of its own, and parses the response as JSON, or as null if it is empty.
 * Rejects unless the status is 2xx.
 */
export async function requestJson<T>(
  { json, ...asked }: AddressedHttpRequest & { readonly json?: object | undefined },
  schema: z.ZodType<T>,
  withinMs: number,
): Promise<T> {
  const payload = json && {
    method: asked.method ?? 'POST',
    body: JSON.stringify(json),
    headers: { ...asked.headers, 'content-type': 'application/json' },
  };
  const how = { agent: new Agent(), withinMs };
  const { status, body } = await requestHttp({ ...asked, ...payload }, how);
  if (status >= 200 && status < 300) return parseJsonAnswer(asked.path, body || 'null', schema);
  const message = `${asked.path} returned ${status}: ${shortLine(body.replaceAll(/\s+/g, ' '))}`;
  throw Object.assign(new Error(message), { code: `HTTP_${status}` });
}

/** The header for a login. */
export const basicAuth = ({ user, password }: Readonly<Record<'user' | 'password', string>>) => ({
  authorization: `Basic ${Buffer.from(`${user}:${password}`).toString('base64')}`,
});

/** An agent with one connection, which stays open until the server closes it. */
export const keepAliveAgent = (): Agent => new Agent({ keepAlive: true, maxSockets: 1 });

/**
 * Sends a request. Rejects with the error from Node.js, or if the response is not complete within
 * `withinMs`.
 */
export function requestHttp(
  { address: host, port, path, method = 'GET', headers = {}, body }: AddressedHttpRequest,
  { agent, withinMs }: { readonly agent: Agent; readonly withinMs: number },
): Promise<HttpResponse> {
  return new Promise((resolve, reject) => {
    const fail = (error: Error) => {
      clearTimeout(late);
      reject(error);
    };
    // Node.js states no length for the body of a GET or a DELETE.
    const length = body !== undefined && { 'content-length': Buffer.byteLength(body) };
    const asked = request({ host, port, path, method, agent, headers: { ...headers, ...length } });
    asked.on('response', (response) => {
      let text = '';
      response.setEncoding('utf8');
      response.on('data', (chunk: string) => {
        text += chunk;
      });
      response.once('error', fail);
      response.once('end', () => {
        clearTimeout(late);
        resolve({ status: response.statusCode ?? 0, headers: response.headers, body: text });
      });
    });
    const late = setTimeout(() => {
      asked.destroy(new Error(`${host}:${port}${path}: no answer within ${withinMs} ms`));
    }, withinMs);
    asked.on('error', fail);
    asked.end(body);
  });
}
