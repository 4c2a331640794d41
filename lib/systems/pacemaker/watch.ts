import { z } from 'zod';
import type { Host } from '../../core/cluster/machine.ts';
import type { Observation, Watcher } from '../../core/model/system.ts';
import { SHARED_DISK } from '../../judge/measures/split-brain/damaged-disks.ts';
import { openGatewayConnection } from '../clients/gateway-connection.ts';
import { NODE_PORT } from './names.ts';

const ANSWER_WITHIN_MS = 500;

const names = z.array(z.string());

const resourceSchema = z.object({
  id: z.string(),
  role: z.string(),
  on: names,
  isWanted: z.boolean(),
  isFailed: z.boolean(),
  isBlocked: z.boolean(),
});

const viewSchema = z.object({
  online: names,
  unclean: names,
  failedStarts: names,
  resources: z.array(resourceSchema),
  isSettled: z.boolean(),
});

const stateSchema = z.object({
  members: names,
  quorate: z.boolean(),
  votes: z.int(),
  expectedVotes: z.int(),
  addresses: z.array(z.int()),
  hasDisk: z.boolean(),
  damage: z.string().nullable(),
  view: viewSchema.nullable(),
});

type Resource = z.infer<typeof resourceSchema>;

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
      ...(view === null ? {} : dcState(view)),
    },
  };
}

function dcState({
  online,
  unclean,
  failedStarts,
  resources,
  isSettled,
}: z.infer<typeof viewSchema>): Observation['state'] {
  // The instances of a clone share one id. Constraints may keep some of them from running.
  const byId = [...Map.groupBy(resources, ({ id }) => id.replace(/:\d+$/, ''))];
  const those = (are: (instances: readonly Resource[]) => boolean): string =>
    byId
      .filter(([, instances]) => are(instances))
      .map(([id]) => id)
      .join(', ');
  const runs = byId
    .map(([id, instances]) => [id, instances.flatMap(placesOf).toSorted().join(' ')])
    .filter(([, places]) => places !== '')
    .map(([id, places]) => `${id} on ${places}`);
  return {
    online: online.length,
    unclean: unclean.join(', '),
    settled: isSettled,
    runs: runs.join(', '),
    banned: failedStarts.join(', '),
    stopped: those((all) => all.every(({ isWanted, on }) => isWanted && on.length === 0)),
    failed: those((all) => all.some(({ isFailed }) => isFailed)),
    blocked: those((all) => all.some(({ isBlocked }) => isBlocked)),
  };
}

const placesOf = ({ on, role }: Resource): readonly string[] =>
  on.map((node) => (role === 'Promoted' ? `${node} (promoted)` : node));
