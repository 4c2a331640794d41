import { z } from 'zod';
import type { Observation, Redundancy } from '../../core/model/system.ts';
import type { Members } from '../members.ts';
import { unreachable } from '../polling.ts';
import { healthOf, healthSchema, redundancyOf } from './health.ts';
import { poolSchema } from './pools.ts';

/** What the monitors in the quorum report. `health` is null while no manager answers. */
export const statusSchema = z.object({
  quorum_names: z.array(z.string()),
  quorum_leader_name: z.string(),
  mons: z.array(z.object({ name: z.string(), public_addr: z.string() })),
  osds: z.array(z.object({ osd: z.int(), up: z.int(), public_addr: z.string() })),
  pools: z.array(poolSchema),
  health: healthSchema.nullable(),
});

export type Status = z.infer<typeof statusSchema>;

type Servers = Pick<Members, 'nodes' | 'monitors'>;

/** The machine of a daemon, whose address is like `10.0.0.1:6801/1234`. */
const machineOf = (
  { public_addr: address }: { readonly public_addr: string },
  { nodes, monitors }: Servers,
): string | undefined =>
  [...nodes, ...monitors].find(({ aliases }) => aliases.includes(address.split(':')[0] ?? ''))
    ?.machine;

/** The OSDs of a machine that are up. */
export const osdsUpOn = (machine: string, { osds }: Status, servers: Servers): readonly number[] =>
  osds.filter((one) => one.up === 1 && machineOf(one, servers) === machine).map(({ osd }) => osd);

/** A machine has the role of its monitor: primary for the leader, and replica for a peon. */
export function observationOf(machine: string, status: Status, servers: Servers): Observation {
  const quorum = status.mons.filter(({ name }) => status.quorum_names.includes(name));
  const own = quorum.filter((one) => machineOf(one, servers) === machine);
  const up = osdsUpOn(machine, status, servers).length;
  if (own.length + up === 0) return unreachable;
  const planned = (kind: keyof Servers): number =>
    servers[kind].filter((one) => one.machine === machine).length;
  const outside = [
    ...(own.length < planned('monitors') ? ['its monitor is not in the quorum'] : []),
    ...(up < planned('nodes') ? [`${up} of its ${planned('nodes')} OSDs are up`] : []),
  ].join(', and ');
  const isLeader = own.some(({ name }) => name === status.quorum_leader_name);
  const health = status.health && healthOf(status.health);
  return {
    ...health,
    reachable: true,
    role: own.length === 0 ? 'none' : isLeader ? 'primary' : 'replica',
    members: own.length === 0 ? [] : quorum.map((one) => machineOf(one, servers) ?? one.name),
    ...(outside !== '' && { outside }),
    state: { ...health?.state, monitors: status.mons.length, quorum: quorum.length },
  };
}

/** Ceph does not miss a daemon that it has never known, so each machine must have all of its own too. */
export function clusterRedundancy(observations: ReadonlyMap<string, Observation>): Redundancy {
  const all = [...observations.values()];
  const { state } = all.find(({ reachable }) => reachable) ?? {};
  if (state === undefined) return { full: false, detail: 'the monitors have no quorum' };
  const { full, detail } = redundancyOf(
    {
      full: state['quorum'] === state['monitors'],
      detail: `${state['quorum']} of ${state['monitors']} monitors in the quorum`,
    },
    'osds' in state ? state : undefined,
  );
  const lacking = [...observations].flatMap(([name, { outside }]) =>
    outside === undefined ? [] : `${name}: ${outside}`,
  );
  return {
    full: full && lacking.length === 0 && all.every(({ reachable }) => reachable),
    detail: [detail, ...('osds' in state ? [] : ['no manager answers']), ...lacking].join('; '),
  };
}
