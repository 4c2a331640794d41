import { UsageError } from '../../core/errors/errors.ts';
import type { ClusterManager } from '../../model/cluster/fencing/cluster-manager.ts';
import { hasPower, type Machine } from '../../model/cluster/machine.ts';
import { serviceNameOf } from '../../model/deployment/plan.ts';
import type { DataModel, Observation, Redundancy } from '../../model/scenario/system.ts';
import type { Members, ProtocolSystem } from '../../protocols/members.ts';
import type { SystemOptions } from '../../protocols/options.ts';
import { allUp, CONTAINER_POLL_MS, failedCheck, unreachable } from '../../protocols/polling.ts';
import type { Protocol } from '../../protocols/protocol.ts';
import { firstOf, type Server, serverOn } from '../../protocols/servers.ts';
import { virtualTraffic } from './traffic.ts';

/**
 * The system of a protocol. With `activePassive`, the protocol sees a single server at the virtual IP. The nodes
 * are then the services that move it, and the primary is the machine whose kernel has that address.
 */
export function systemOf(
  protocol: Protocol,
  members: Members,
  options: SystemOptions,
): ProtocolSystem {
  if (!options.activePassive) return protocol.system(members, options);
  const entry = virtualIpOf(members, options);
  const { logIn, inspect, product, dataModels } = protocol.system(
    { ...members, nodes: [entry] },
    options,
  );
  const asServer = (machine: Machine): Machine => ({ ...machine, name: entry.machine });
  const alone = (machines: readonly Machine[]): readonly Machine[] => [asServer(firstOf(machines))];
  let active = firstOf(members.nodes).machine;
  let manager: ClusterManager | undefined;
  const observe = async (machine: Machine): Promise<Observation> => {
    const name = serviceNameOf(serverOn(members.nodes, machine));
    const service = machine.services.find((one) => one.name === name);
    if (service === undefined || !hasPower(machine)) return unreachable;
    manager = service.manager;
    const running = (await service.state()).facts?.['container'] === 'running';
    const isActive = (await machine.virtualIps?.())?.includes(entry.address);
    if (isActive) active = machine.name;
    const role = isActive ? 'primary' : running ? 'replica' : 'none';
    const mark = manager && { isManaged: true as const };
    return { reachable: running, role, members: [machine.name], ...mark, state: {} };
  };
  const onServer = ({ readAll, readAsItIs: _, keeps: __, ...model }: DataModel): DataModel => ({
    ...model,
    prepare: (machines, settings) => model.prepare(alone(machines), settings),
    open: (machines, how) => model.open(alone(machines), how),
    ...(readAll && {
      readAll: (machine, settings) => readAll(asServer(machine), settings),
      shardOf: (machine) => (machine === active ? undefined : null),
    }),
  });
  return {
    ...(logIn && { logIn: (_, inRun) => logIn(entry, inRun) }),
    ...(inspect && { inspect: (machines) => inspect(alone(machines)) }),
    ...(product && { product: (machine) => product(asServer(machine)) }),
    watch: (machine) => ({
      observe: () => observe(machine).catch(failedCheck),
      [Symbol.asyncDispose]: async () => undefined,
    }),
    minPollIntervalMs: CONTAINER_POLL_MS,
    states: {},
    redundancy: (observations) => redundancyOf(observations, entry, manager),
    traffic: virtualTraffic([entry]),
    dataModels: Object.fromEntries(
      Object.entries(dataModels).map(([name, model]) => [name, onServer(model)]),
    ),
  };
}

function virtualIpOf({ name, entries: [entry] }: Members, { preloadMiB }: SystemOptions): Server {
  if (entry?.aliases.length === 0 && preloadMiB === undefined) return entry;
  throw new UsageError(
    `in the systems, ${name}: expected a virtual IP in \`through\` and no \`preloadMiB\`, because it has \`activePassive\``,
    { hint: 'docs/guides/fencing.md has an example.' },
  );
}

function redundancyOf(
  observations: ReadonlyMap<string, Observation>,
  { address }: Server,
  manager: ClusterManager | undefined,
): Redundancy {
  const owners = [...observations].flatMap(([name, { role }]) => (role === 'primary' ? name : []));
  const place = `${address} is on ${owners.join(' and ') || 'no node'}`;
  const up = allUp(observations);
  const lacks = [...(up.full ? [] : [up.detail]), ...(manager?.lacks() ?? [])];
  return { full: owners.length === 1 && lacks.length === 0, detail: [place, ...lacks].join('; ') };
}
