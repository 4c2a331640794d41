import { Agent } from 'node:http';
import type { Endpoint } from '../../../protocols/endpoint.ts';
import { type HttpRequest, requestHttp } from '../../../protocols/http/request.ts';
import { administrator, HARNESS_USER } from '../names.ts';

/**
 * The scope of a token. An unscoped one (`none`) only proves identity, and is the cheapest to
 * issue.
 */
export type Scope = 'project' | 'none';

/** The request for a token by password. For the administrator it costs Keystone 0.2 s of bcrypt. */
export const logIn = (scope: Scope, user: string = administrator.name): HttpRequest => ({
  path: '/v3/auth/tokens',
  method: 'POST',
  headers: { 'content-type': 'application/json' },
  body: JSON.stringify({ auth: { identity: identityOf(user), scope: scopes[scope] } }),
});

const { password, domain, project } = administrator;

const identityOf = (name: string) => ({
  methods: ['password'],
  password: { user: { name, password, domain: { id: domain } } },
});

const scopes = {
  project: { project: { name: project, domain: { id: domain } } },
  none: 'unscoped',
} as const;

export interface TokenOptions {
  readonly scope: Scope;
  readonly withinMs: number;
  readonly agent?: Agent;
}

/** Gets a token from this Keystone, which is valid on every node. Throws if none is issued. */
export async function issueToken(
  { address, port, name: whose }: Endpoint,
  { scope, withinMs, agent = new Agent() }: TokenOptions,
): Promise<string> {
  const question = { ...logIn(scope, HARNESS_USER), address, port };
  const { status, headers } = await requestHttp(question, { agent, withinMs });
  const token = headers['x-subject-token'];
  if (status === 201 && typeof token === 'string') return token;
  throw new Error(`${whose}: no token: status ${status}`);
}
