import type { Group } from './groups.ts';
import type { Listener, RunningProject } from './project.ts';
import type { Routes } from './routes.ts';

interface MovedOptions extends Pick<RunningProject, 'machines'> {
  readonly listeners: readonly Listener[];
  readonly routes: Routes;
}

/**
 * Adds a group for the server that a cluster manager runs on one of its machines, at a virtual IP. A service can be
 * in only one system, so a server with data is preferred.
 */
export function withMovedServers(
  groups: readonly Group[],
  options: MovedOptions,
): readonly Group[] {
  const { machines, listeners, routes } = options;
  const services = machines.flatMap((one) => one.services).filter(({ manager }) => manager);
  const moved = [...Map.groupBy(services, ({ manager }) => manager).values()].flatMap((cluster) => {
    const managers = cluster.map(({ machine, name }) => `${machine}/${name}`);
    const own = listeners.filter(({ id }) => managers.includes(id));
    const isClone = (one: Listener): boolean =>
      own.some(({ id, port }) => id !== one.id && port === one.port);
    if (managers.length < 2 || own.some((one) => isClone(one) && one.protocol.storesData))
      return [];
    const servers = own.filter((one) => one.virtualIp && !routes.has(one) && !isClone(one));
    const node = servers.find(({ protocol }) => protocol.storesData) ?? servers[0];
    return node
      ? { protocol: node.protocol, nodes: [node], monitors: [], entries: [], managers }
      : [];
  });
  const taken = moved.flatMap(({ managers }) => managers);
  const all = [
    ...groups.filter(({ nodes }) => !nodes.some(({ id }) => taken.includes(id))),
    ...moved,
  ];
  // The manager's own web interface answers at every virtual IP too.
  const main = all.filter(({ nodes }) => nodes.some(({ service }) => service !== 'pcsd'));
  return main.length > 0 ? main : all;
}
