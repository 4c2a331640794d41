import { isAbsolute } from 'node:path';
import type { Topology } from './topology.ts';

/** The services of a system that a user supplies, each as `machine/service`. */
export interface UsersSystem {
  readonly nodes: readonly string[];
  /** The proxies that clients connect to. Empty if they connect to the nodes, or to a virtual IP. */
  readonly proxies: readonly string[];
}

/**
 * The nodes of a system of a Compose project, or of a user-defined product. Undefined for a built-in
 * system: its clients and its scenarios are known to test what they say.
 */
export function usersSystem(
  { systems, machines }: Topology,
  name: string,
): UsersSystem | undefined {
  const { parts } = systems.find((one) => one.name === name) ?? {};
  const placed = machines.flatMap(({ name: machine, services }) =>
    services.map((service) => ({ service, path: `${machine}/${service.name}` })),
  );
  const pathsOf = (matches: (service: (typeof placed)[number]['service']) => boolean) =>
    placed.filter(({ service }) => matches(service)).map(({ path }) => path);
  const nodes = pathsOf((one) =>
    parts === undefined
      ? one.system === name && isAbsolute(one.image)
      : parts.nodes.includes(one.name),
  );
  const proxies = pathsOf((one) => parts?.proxies.includes(one.name) === true);
  return nodes.length === 0 ? undefined : { nodes, proxies };
}

/** The machine in `machine/service`. */
export const machineIn = (path: string): string => path.slice(0, path.indexOf('/'));
