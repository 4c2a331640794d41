import { exchange } from '../../../protocols/discovery.ts';
import type { Endpoint } from '../../../protocols/endpoint.ts';
import { isStateless } from '../../../protocols/index.ts';
import { firstOf } from '../../../protocols/servers.ts';
import type { ConfigureOptions } from './configure.ts';
import type { Group } from './groups.ts';
import { endpointAt } from './project.ts';

/** Leaves out the ports at which a script reports the health of a database to its proxy, such as Galera's clustercheck. */
export async function withoutHealthChecks(
  groups: readonly Group[],
  options: ConfigureOptions,
): Promise<readonly Group[]> {
  if (groups.every(isStateless)) return groups;
  const keep = async (group: Group): Promise<readonly Group[]> => {
    const { nodes, entries } = group;
    if (!isStateless(group) || entries.length > 0) return [group];
    if (!(await ignoresRequests(endpointAt(firstOf(nodes), undefined, options)))) return [group];
    for (const { service, port } of nodes)
      options.reasons.set(
        service,
        `a health check at port ${port}: it answers without an HTTP request`,
      );
    return [];
  };
  return (await Promise.all(groups.map(keep))).flat();
}

/** A web server waits for a request, and rejects one that is no HTTP. */
export async function ignoresRequests(endpoint: Endpoint): Promise<boolean> {
  const answers = await Promise.all(
    ['', 'blackstart\r\n\r\n'].map((one) => exchange(endpoint, one)),
  );
  return answers.some((one) => /^HTTP\/1\.[01] (200|503)/.test(one));
}
