import { isIPv4 } from 'node:net';
import { type ConnectionOptions, checkServerIdentity, createSecureContext } from 'node:tls';
import { codeOf, UsageError } from '../../core/errors/errors.ts';
import { shortList } from '../../core/text/wording.ts';
import type { Host } from '../../model/cluster/machine.ts';
import { type Members, ServerFails } from '../members.ts';
import { firstOf, type Server } from '../servers.ts';
import { FIRST_ANSWER_WITHIN_MS, type Token } from './account.ts';
import { type Api, send } from './api.ts';
import { statusError } from './keystone/identity.ts';
import type { CloudSettings } from './login.ts';
import type { OpenstackOptions } from './options.ts';

/** All that decides how a URL is reached. */
export interface Route {
  readonly members: Members;
  readonly options: OpenstackOptions;
  readonly settings: CloudSettings;
  readonly inRun: Host;
}

/**
 * The addresses of a service of the catalogue. Undefined if that lists no endpoint of these types.
 *
 * @throws UsageError if none has the interface and the region, or if it is outside the run
 */
export async function inCatalogue(
  { catalog }: Token,
  types: readonly string[],
  route: Route,
): Promise<readonly Api[] | undefined> {
  const { region_name: region, endpoint_type = 'public' } = route.settings;
  const wanted = (route.settings.interface ?? endpoint_type).replace(/URL$/, '');
  const all = types
    .flatMap((type) => catalog.filter((one) => one.type === type))
    .flatMap(({ endpoints }) => endpoints);
  if (all.length === 0) return undefined;
  const what = `the ${wanted} endpoint of ${firstOf(types)}${region ? ` in ${region}` : ''}`;
  const found = all.find(
    (one) => one.interface === wanted && (!region || one.region_id === region),
  );
  if (found !== undefined) return apisAt(found.url, `${what} in the catalogue`, route);
  const listed = all.map((one) => `${one.interface} in ${one.region_id ?? 'no region'}`);
  throw new UsageError(
    `${route.members.name}: expected ${what} in the catalogue, found ${shortList(listed)}`,
    { hint: 'Set `interface` or `region`.' },
  );
}

/**
 * The addresses in the run that a URL means. This host's DNS is never asked.
 *
 * @throws UsageError if there is none
 */
export async function apisAt(text: string, what: string, route: Route): Promise<readonly Api[]> {
  const { members, inRun } = route;
  const url = URL.parse(text);
  const servers = url && /^https?:$/.test(url.protocol) ? await serversOf(url, members) : [];
  if (url === null || servers.length === 0) {
    throw new UsageError(
      `${members.name}: ${what} is ${members.mask(text)}, which is outside the run; nothing was sent there`,
      {
        hint: 'Choose another URL with `interface`, `region` or `authUrl`, or give the run that name or address (docs/reference/protocols/openstack.md#the-catalogue).',
      },
    );
  }
  const endpoints = servers.map((server) => members.endpointOf(server, inRun));
  const tls =
    url.protocol === 'https:' ? await trustFor(url, firstOf(endpoints).tls, route) : undefined;
  return endpoints.map((endpoint) => ({ ...endpoint, url, tls }));
}

/** Provisioning often puts the name of the virtual IP only into the nodes' /etc/hosts. */
async function serversOf(url: URL, { serversAt, files }: Members): Promise<readonly Server[]> {
  const port = Number(url.port || (url.protocol === 'https:' ? 443 : 80));
  const known = serversAt?.(url.hostname, port) ?? [];
  if (known.length > 0) return known;
  const addresses = ((await files?.read('/etc/hosts')) ?? [])
    .flatMap((text) => text.toLowerCase().replaceAll(/#.*/g, '').split('\n'))
    .map((line) => line.trim().split(/\s+/))
    .flatMap(([address = '', ...names]) => (names.includes(url.hostname) ? address : []));
  return addresses.flatMap((address) => serversAt?.(address, port) ?? []).slice(0, 1);
}

async function trustFor(
  { hostname }: URL,
  given: ConnectionOptions | undefined,
  { members, options: { tls }, settings }: Route,
): Promise<ConnectionOptions> {
  const { cacert, verify = '', insecure = '' } = settings;
  const ofFile = (cacert && (await members.files?.read(cacert))?.join('\n')) || undefined;
  const skipsCheck = /^(false|no)$/i.test(verify) || /^(true|yes|1)$/i.test(insecure);
  const name = tls?.serverName ?? hostname;
  return {
    // Parsing a system's whole bundle for each connection would delay the clients.
    secureContext: createSecureContext({ ...given, ca: given?.ca ?? ofFile }),
    rejectUnauthorized: !(tls?.insecure ?? (skipsCheck && tls?.ca === undefined)),
    ...(!isIPv4(name) && { servername: name }),
    checkServerIdentity: (_, certificate) => checkServerIdentity(name, certificate),
  };
}

/**
 * Finds the URL of Keystone at a node or a proxy. It may differ from that for users, because a proxy may end
 * TLS or remove a prefix.
 */
export async function findUrl(server: Server, route: Route): Promise<URL> {
  const paths = new Set([
    URL.parse(route.settings.auth_url ?? '')?.pathname ?? '/',
    '/',
    '/identity',
  ]);
  const errors: unknown[] = [];
  for (const scheme of ['http', 'https']) {
    try {
      for (const path of paths) {
        const url = new URL(`${scheme}://${server.host}:${server.port}${path}`);
        const api = directApi(server, url, route);
        const { status, body } = await send([api], { path: '/v3' }, FIRST_ANSWER_WITHIN_MS);
        if (status === 200 && body.startsWith('{')) return url;
        errors.push(
          statusError(status, `GET /v3 gets status ${status}, and no version of Keystone`),
        );
      }
    } catch (error) {
      errors.push(error);
    }
  }
  // Only a server that speaks TLS sends an alert.
  throw (
    errors.find((one) => one instanceof ServerFails || /_ALERT_/.test(codeOf(one))) ?? errors[0]
  );
}

/** A node's certificate is for its proxy to check. */
export function directApi(server: Server, url: URL, { members, inRun }: Route): Api {
  const { tls, ...endpoint } = members.endpointOf(server, inRun);
  const secure = url.protocol === 'https:' && { tls: { ...tls, rejectUnauthorized: false } };
  return { ...endpoint, url, ...secure };
}
