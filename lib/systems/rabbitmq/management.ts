import { Agent } from 'node:http';
import type { Host } from '../../core/cluster/machine.ts';
import { requestHttp } from '../../protocols/http/request.ts';
import { account, MANAGEMENT_PORT } from './constants.ts';

const authorization = `Basic ${Buffer.from(`${account.user}:${account.password}`).toString('base64')}`;

/**
 * Closes idle connections before the node does (after 5 s), so that no request uses a closing
 * connection.
 */
const agent = new Agent({ keepAlive: true, timeout: 3_000 });

export interface ManagementOptions {
  readonly withinMs: number;
  readonly method?: 'GET' | 'PUT' | 'POST';
  readonly body?: Readonly<Record<string, unknown>>;
}

/** Sends one request to a node's management API. Returns undefined for 404. */
export async function managementRequest(
  { name, address }: Host,
  path: string,
  { withinMs, method = 'GET', body }: ManagementOptions,
): Promise<unknown> {
  const { status, body: text } = await requestHttp(
    {
      address,
      port: MANAGEMENT_PORT,
      path: `/api/${path}`,
      method,
      headers: { authorization, 'content-type': 'application/json' },
      ...(body && { body: JSON.stringify(body) }),
    },
    { agent, withinMs },
  );
  if (status === 404) return undefined;
  if (status >= 300) throw new Error(`${name}: ${method} ${path}: ${status} ${text}`);
  return text === '' ? {} : JSON.parse(text);
}
