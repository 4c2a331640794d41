import { z } from 'zod';
import { viewSchema, viewState } from '../../core/cluster/fencing/cluster-manager.ts';
import type { Host } from '../../core/cluster/machine.ts';
import type { Observation, Watcher } from '../../core/model/system.ts';
import { SHARED_DISK } from '../../judge/measures/split-brain/damaged-disks.ts';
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
