import type { HttpRequest } from '../http/request.ts';
import { jsonRequest } from './api.ts';
import { type Scope, TOKENS } from './keystone/identity.ts';

type Key =
  | `${'user_domain' | 'project_domain' | 'default_domain' | 'project' | 'tenant'}_${'id' | 'name'}`
  | `application_credential_${'id' | 'name' | 'secret'}`
  | 'username'
  | 'user_id'
  | 'password'
  | 'default_domain'
  | 'system_scope'
  | 'auth_url'
  | 'region_name'
  | 'interface'
  | 'endpoint_type'
  | 'cacert'
  | 'verify'
  | 'insecure';

/** The settings of an OpenStack client, by their names in clouds.yaml. */
export type CloudSettings = { readonly [K in Key]?: string | undefined };

/** The request for a token, by password or by application credential. */
export function loginRequest(settings: CloudSettings, scope: Scope): HttpRequest {
  const { user_id, username = 'admin', password, application_credential_secret: secret } = settings;
  const user = user_id ? { id: user_id } : { name: username, domain: domainOf('user', settings) };
  if (secret !== undefined && password === undefined) {
    const { application_credential_id: id, application_credential_name: name } = settings;
    const application_credential = id ? { id, secret } : { name, user, secret };
    // It has its own scope, and Keystone refuses a request for any.
    const identity = { methods: ['application_credential'], application_credential };
    return jsonRequest('POST', TOKENS, { auth: { identity } });
  }
  const identity = { methods: ['password'], password: { user: { ...user, password } } };
  return jsonRequest('POST', TOKENS, {
    auth: { identity, scope: scope === 'none' ? 'unscoped' : scopeOf(settings) },
  });
}

function scopeOf(settings: CloudSettings): object {
  const { project_id: id = settings.tenant_id, project_name: name = settings.tenant_name } =
    settings;
  if (id) return { project: { id } };
  if (!name && settings.system_scope) return { system: { all: true } };
  return { project: { name: name ?? 'admin', domain: domainOf('project', settings) } };
}

function domainOf(owner: 'user' | 'project', settings: CloudSettings): object {
  for (const whose of [owner, 'default'] as const) {
    const [id, name] = [settings[`${whose}_domain_id`], settings[`${whose}_domain_name`]];
    if (id || name) return id ? { id } : { name };
  }
  return { id: settings.default_domain ?? 'default' };
}
