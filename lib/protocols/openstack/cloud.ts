import type { Host } from '../../core/cluster/machine.ts';
import { codeOf, messageOf } from '../../core/errors/errors.ts';
import type { Members } from '../members.ts';
import { firstOf, type Server } from '../servers.ts';
import { type Account, accountOf, type Token } from './account.ts';
import { apisAt, directApi, findUrl, inCatalogue, type Route } from './addresses.ts';
import type { Api } from './api.ts';
import type { Identity } from './keystone/identity.ts';
import { loginRequest } from './login.ts';
import type { OpenstackOptions } from './options.ts';

/** A user's cloud, as its clients find it. */
export interface Cloud {
  readonly account: Account;
  readonly identity: Identity;
  /** The Keystone at a node or a proxy. */
  keystoneAt(server: Server, inRun: Host): Promise<Api>;
  /** Gets the catalogue from a node, and logs in where clients will. Throws a `UsageError` for a URL outside the run. */
  enter(inRun: Host): Promise<void>;
  /** What `enter` has found. */
  entrance(): Entrance;
  /** The addresses of a service; undefined if the catalogue does not list it. */
  service(types: readonly string[], inRun: Host): Promise<readonly Api[] | undefined>;
}

interface Entrance {
  readonly token: Token;
  readonly apis: readonly Api[];
  readonly loginApis: readonly Api[];
}

export function cloudOf(members: Members, options: OpenstackOptions): Cloud {
  const account = accountOf(members, options);
  const urls = new Map<string, URL>();
  let entered: Entrance | undefined;
  const routeFrom = (inRun: Host): Route => ({
    members,
    options,
    inRun,
    settings: account.settings(),
  });
  const keystoneAt: Cloud['keystoneAt'] = async (server, inRun) => {
    const key = `${server.id}:${server.port}`;
    if (urls.size === 0) await account.reload();
    const url = urls.get(key) ?? (await findUrl(server, routeFrom(inRun)));
    urls.set(key, url);
    return directApi(server, url, routeFrom(inRun));
  };
  const entrance = (): Entrance => {
    if (entered === undefined) throw new RangeError(`${members.name} has not formed yet`);
    return entered;
  };
  return {
    account,
    keystoneAt,
    entrance,
    identity: {
      apis: () => entrance().apis,
      loginApis: () => (account.settings().auth_url ? entrance().loginApis : undefined),
      logIn: (scope) => loginRequest(account.settings(), scope),
    },
    enter: async (inRun) => {
      const { nodes, entries } = members;
      const direct = (all: readonly Server[]) =>
        Promise.all(all.map((one) => keystoneAt(one, inRun)));
      await account.reload();
      const token = await account.logIn(await direct(nodes));
      const route = routeFrom(inRun);
      const { auth_url: url } = route.settings;
      const ofLogin = url ? await apisAt(url, 'the URL for logins', route) : undefined;
      const apis =
        (await inCatalogue(token, ['identity'], route)) ??
        ofLogin ??
        (await direct(entries.length > 0 ? entries : nodes));
      const loginApis = ofLogin ?? apis;
      for (const at of new Set([loginApis, apis])) await account.logIn(at).catch(naming(at));
      entered = { token, apis, loginApis };
    },
    service: (types, inRun) => inCatalogue(entrance().token, types, routeFrom(inRun)),
  };
}

const naming =
  (apis: readonly Api[]) =>
  (cause: unknown): never => {
    const error = new Error(`a login at ${firstOf(apis).url} fails: ${messageOf(cause)}`, {
      cause,
    });
    throw Object.assign(error, { code: codeOf(cause) });
  };
