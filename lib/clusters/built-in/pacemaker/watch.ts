import { z } from 'zod';
import { SHARED_DISK } from '../../../judge/measures/split-brain/damaged-disks.ts';
import {
  viewLacks,
  viewSchema,
  viewState,
} from '../../../model/cluster/fencing/cluster-manager.ts';
import type { Host } from '../../../model/cluster/machine.ts';
import {
  anyValueOf,
  type Observation,
  type Redundancy,
  type States,
  type Watcher,
} from '../../../model/scenario/system.ts';
import { openGatewayConnection } from '../clients/gateway-connection.ts';
import { NODE_PORT } from './names.ts';

const ANSWER_WITHIN_MS = 500;

const stateSchema = z.object({
  members: z.array(z.string()),
  quorate: z.boolean(),
  votes: z.int(),
  expectedVotes: z.int(),
  addresses: z.array(z.int()),
  hasDisk: z.boolean(),
  damage: z.string().nullable(),
  view: viewSchema.nullable(),
});

/** Polls one node through its resident process, images/pacemaker/node/node.py. */
export function watchNode(machine: Host): Watcher {
  const line = openGatewayConnection(machine, NODE_PORT, ANSWER_WITHIN_MS);
  return {
    observe: async () => observationOf(machine.name, await line.ask({ do: 'state' }, stateSchema)),
    [Symbol.asyncDispose]: async () => line.close(),
  };
}

/** The primary is the node whose kernel has the first virtual IP, whatever Pacemaker reports. */
export function observationOf(
  name: string,
  reported: z.infer<typeof stateSchema> | undefined,
): Observation {
  if (reported === undefined) return { reachable: false, role: 'none', members: [], state: {} };
  const { members, quorate, votes, expectedVotes, addresses, hasDisk, damage, view } = reported;
  const passive = quorate ? 'replica' : 'none';
  return {
    reachable: true,
    role: addresses.includes(1) ? 'primary' : passive,
    members: [name],
    holds: [...addresses.map((number) => `address ${number}`), ...(hasDisk ? [SHARED_DISK] : [])],
    state: {
      quorate,
      votes,
      expectedVotes,
      sees: members.length,
      ...(damage === null ? {} : { damage }),
      ...(view === null ? {} : viewState(view)),
    },
  };
}

export const PACEMAKER_STATES: States = {
  quorate: ['true', 'false'],
  ...anyValueOf('votes', 'expectedVotes', 'sees', 'damage', 'replication'),
  // Only the coordinator has these.
  settled: ['true', 'false'],
  ...anyValueOf('online', 'unclean', 'runs', 'banned', 'stopped', 'failed', 'blocked'),
};

/**
 * Redundancy is full if all nodes see each other with all votes, every resource runs, nothing is
 * held twice, every replica keeps up, and no transition is pending.
 */
export function pacemakerRedundancy(observations: ReadonlyMap<string, Observation>): Redundancy {
  const { size } = observations;
  const seen = [...observations.values()];
  const whole = seen.filter(({ state: { sees } }) => sees === size).length;
  const inquorate = [...observations].filter(
    ([, { reachable, state }]) => reachable && !state['quorate'],
  );
  const lacksVotes = seen.some(({ state: { votes, expectedVotes } }) => votes !== expectedVotes);
  const held = seen.flatMap(({ holds = [] }) => holds);
  const twice = new Set(held.filter((thing, index) => held.indexOf(thing) < index));
  const coordinators = seen.map(({ state }) => state).filter((state) => 'runs' in state);
  const lacks = new Set([
    ...(whole < size ? [`${whole} of ${size} see all nodes`] : []),
    ...inquorate.map(([name]) => `${name} has no quorum`),
    ...(whole === size && lacksVotes ? ['a vote is missing'] : []),
    ...[...twice].map((thing) => `${thing} is held twice`),
    ...(coordinators.length === 1 ? [] : [`${coordinators.length} nodes coordinate`]),
    ...coordinators.flatMap((state) => viewLacks(state, size)),
    ...(seen.some(({ role }) => role === 'primary') ? [] : ['no node has address 1']),
    ...[...observations].flatMap(
      ([
        name,
        {
          state: { replication },
        },
      ]) => (replication ? `${name} does not replicate: ${replication}` : []),
    ),
  ]);
  const damages = new Set(
    seen.flatMap(({ state: { damage } }) =>
      damage ? `the disk was found damaged (${damage})` : [],
    ),
  );
  return lacks.size === 0
    ? { full: true, detail: `${size} of ${size} online; ${coordinators[0]?.['runs']}` }
    : { full: false, detail: [...lacks, ...damages].join('; ') };
}
