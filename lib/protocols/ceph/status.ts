import { z } from 'zod';
import { sum } from '../../core/lists.ts';
import {
  anyValueOf,
  type Observation,
  type Redundancy,
  type States,
} from '../../model/scenario/system.ts';
import type { Members } from '../members.ts';
import { unreachable } from '../polling.ts';
import { poolSchema } from './pools.ts';

const quorumSchema = z.object({
  quorum_names: z.array(z.string()),
  quorum_leader_name: z.string(),
  mons: z.array(z.object({ name: z.string(), public_addr: z.string() })),
});

type Quorum = z.infer<typeof quorumSchema>;

export const healthSchema = z.object({
  quorum: z.array(z.string()),
  manager: z.boolean(),
  osds: z.object({ num_osds: z.int(), num_up_osds: z.int(), num_in_osds: z.int() }),
  pgs: z.object({
    num_pgs: z.int(),
    num_pg_by_state: z.array(z.object({ name: z.string(), num: z.int() })),
  }),
  /** Whether Blackstart has just changed the primary OSDs of a user's cluster, to read their copies. */
  moved_primaries: z.boolean().optional(),
});

/** The states of a placement group that has all its copies, while it changes its primary. */
const CHANGING_PRIMARY = new Set(['peering', 'activating', 'active+clean+wait']);

/** Converts the cluster health to an observation without a role. */
export function healthOf({
  quorum,
  manager,
  osds,
  pgs,
  moved_primaries: hasMoved,
}: z.infer<typeof healthSchema>) {
  const states = pgs.num_pg_by_state.map(({ name, num }) => `${num} ${name}`);
  const clean = pgs.num_pg_by_state.filter(
    ({ name }) => isClean(name) || (hasMoved && CHANGING_PRIMARY.has(name)),
  );
  return {
    reachable: true,
    role: 'none',
    members: [],
    catchingUp: sum(clean, ({ num }) => num),
    state: {
      quorum: quorum.length,
      manager,
      osds: osds.num_osds,
      up: osds.num_up_osds,
      in: osds.num_in_osds,
      placementGroups: pgs.num_pgs,
      clean: sum(clean, ({ num }) => num),
      states: states.join(', '),
      ...(clean.some(({ name }) => !isClean(name)) && { changingPrimaries: true }),
    },
  } as const satisfies Observation;
}

export const HEALTH_STATES: States = {
  manager: ['true', 'false'],
  changingPrimaries: ['true'],
  ...anyValueOf('quorum', 'osds', 'up', 'in', 'placementGroups', 'clean', 'states'),
};

/** Background activities that do not reduce the health of an active+clean placement group. */
const HOUSEKEEPING = new Set(['scrubbing', 'deep', 'snaptrim', 'snaptrim_wait']);

/**
 * Whether a placement group is healthy. `active+clean+laggy`, for example, is not: it waits for a
 * lease and serves no I/O.
 */
function isClean(state: string): boolean {
  const words = state.split('+');
  const others = words.filter((word) => word !== 'active' && word !== 'clean');
  return (
    words.includes('active') &&
    words.includes('clean') &&
    others.every((word) => HOUSEKEEPING.has(word))
  );
}

/**
 * Redundancy is full if all monitors are in one quorum, all OSDs are up and in, and all placement
 * groups are active and clean. A manager that has just started reports no placement groups, which
 * does not count as clean.
 */
export function redundancyOf(
  quorum: Redundancy,
  health: Observation['state'] | undefined,
): Redundancy {
  if (health === undefined)
    return { full: false, detail: `${quorum.detail}; status of OSDs and placement groups unknown` };
  const { osds, up, in: taking, placementGroups, clean, states } = health;
  const others = clean === placementGroups ? '' : ` (${states})`;
  return {
    full:
      quorum.full &&
      up === osds &&
      taking === osds &&
      placementGroups !== 0 &&
      clean === placementGroups,
    detail: `${quorum.detail}; ${up} of ${osds} OSDs up, ${taking} in; ${clean} of ${placementGroups} placement groups clean${others}`,
  };
}

/** What the monitors in the quorum report. `health` is null while no manager answers. */
export const statusSchema = quorumSchema.extend({
  /** What the monitors outside that quorum report, if they are in one. */
  others: z.array(quorumSchema),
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

const monitorsIn = ({ mons, quorum_names: names }: Quorum): Quorum['mons'] =>
  mons.filter(({ name }) => names.includes(name));

/** A machine has the role of its monitor: primary for the leader, and replica for a peon. */
function roleIn(
  quorum: Quorum,
  machine: string,
  servers: Servers,
): Pick<Observation, 'role' | 'members'> {
  const all = monitorsIn(quorum);
  const own = all.filter((one) => machineOf(one, servers) === machine);
  if (own.length === 0) return { role: 'none', members: [] };
  return {
    role: own.some(({ name }) => name === quorum.quorum_leader_name) ? 'primary' : 'replica',
    members: all.map((one) => machineOf(one, servers) ?? one.name),
  };
}

/** The state of a machine's monitor and OSDs. */
export function observationOf(machine: string, status: Status, servers: Servers): Observation {
  const quorum = monitorsIn(status);
  const own = quorum.filter((one) => machineOf(one, servers) === machine);
  const up = osdsUpOn(machine, status, servers).length;
  // A quorum that shares a monitor with this one is only an earlier or a later state of it.
  const separate = status.others.filter((other) =>
    monitorsIn(other).every((one) => quorum.every((our) => our.public_addr !== one.public_addr)),
  );
  const place = [status, ...separate]
    .map((one) => roleIn(one, machine, servers))
    .find(({ role }) => role !== 'none');
  if (place === undefined && up === 0) return unreachable;
  const planned = (kind: keyof Servers): number =>
    servers[kind].filter((one) => one.machine === machine).length;
  const outside = [
    ...(own.length < planned('monitors') ? ['its monitor is not in the quorum'] : []),
    ...(up < planned('nodes') ? [`${up} of its ${planned('nodes')} OSDs are up`] : []),
  ].join(', and ');
  const health = status.health && healthOf(status.health);
  return {
    ...health,
    reachable: true,
    ...(place ?? { role: 'none', members: [] }),
    ...(outside !== '' && { outside }),
    state: { ...health?.state, monitors: status.mons.length, quorum: quorum.length },
  };
}

/**
 * The redundancy of a user's cluster. Each machine must also run all its own daemons, because Ceph does not report a
 * missing daemon that has never joined.
 */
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
  const isFull = full && lacking.length === 0 && all.every(({ reachable }) => reachable);
  if (isFull && state['changingPrimaries'])
    return {
      full: true,
      isProvisional: true,
      detail: `a read has moved the primary OSDs; placement groups: ${state['states']}`,
    };
  return {
    full: isFull,
    detail: [detail, ...('osds' in state ? [] : ['no manager answers']), ...lacking].join('; '),
  };
}
