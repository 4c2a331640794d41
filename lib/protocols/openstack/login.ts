import type { HttpRequest } from '../http/request.ts';
import { jsonRequest } from './api.ts';
import { type Scope, TOKENS } from './keystone/identity.ts';

type Key =
  | `${`${'' | 'user_' | 'project_' | 'default_'}domain` | 'project' | 'tenant'}_${'id' | 'name'}`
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
export function loginRequest(given: CloudSettings, scope: Scope): HttpRequest {
  const settings = withSharedDomain(given);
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

/** Beside a project, openstacksdk takes `domain_id` and `domain_name` for both the user and the project. */
function withSharedDomain(settings: CloudSettings): CloudSettings {
  const { id, name } = projectOf(settings);
  if (!id && !name) return settings;
  const { domain_id, domain_name } = settings;
  return {
    user_domain_id: domain_id,
    user_domain_name: domain_name,
    project_domain_id: domain_id,
    project_domain_name: domain_name,
    ...settings,
  };
}

const projectOf = (settings: CloudSettings) => ({
  id: settings.project_id ?? settings.tenant_id,
  name: settings.project_name ?? settings.tenant_name,
});

function scopeOf(settings: CloudSettings): object {
  const { id, name } = projectOf(settings);
  const { domain_id, domain_name, system_scope } = settings;
  if (id) return { project: { id } };
  if (!name && system_scope) return { system: { all: true } };
  if (!name && (domain_id || domain_name))
    return { domain: domain_id ? { id: domain_id } : { name: domain_name } };
  return { project: { name: name ?? 'admin', domain: domainOf('project', settings) } };
}

function domainOf(owner: 'user' | 'project', settings: CloudSettings): object {
  for (const whose of [owner, 'default'] as const) {
    const [id, name] = [settings[`${whose}_domain_id`], settings[`${whose}_domain_name`]];
    if (id || name) return id ? { id } : { name };
  }
  return { id: settings.default_domain ?? 'default' };
}
