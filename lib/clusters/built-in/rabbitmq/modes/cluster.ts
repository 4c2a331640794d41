import { monotonicClock } from '../../../../core/async/clock.ts';
import type { Machine } from '../../../../model/cluster/machine.ts';
import type { ProtocolSystem } from '../../../../protocols/members.ts';
import { rabbitmqRouting } from '../clients/routing.ts';
import { expectInSync, rabbitmqStream } from '../clients/stream.ts';
import { RABBITMQ } from '../constants.ts';
import { formByDiscovery, formRabbitmq, stopRabbitmq, withOrderedRestart } from '../form.ts';
import { rabbitmqPlan } from '../plan.ts';
import { rabbitmqProtocol } from '../protocol.ts';
import type { Queues } from '../replication.ts';
import { withAllReplicas, withStreamReplica } from '../stream-replicas.ts';
import { type Layout, type Nodes, numbered } from './nodes.ts';

/** The size of the cluster that the images contain. */
export const PREPARED_NODES = 3;

export interface ClusterOptions {
  /** This many of the last nodes are RAM nodes. */
  readonly ramNodes: number;
  readonly withoutFeatureFlags: readonly string[];
}

/** One cluster, to whose nodes the clients connect directly. */
export function cluster(
  { count, durability, queues, ...files }: Nodes,
  { ramNodes, withoutFeatureFlags }: ClusterOptions,
): Layout {
  const hosts = numbered(RABBITMQ, count);
  const isPrepared = count === PREPARED_NODES && ramNodes === 0 && withoutFeatureFlags.length === 0;
  const form = isPrepared ? formRabbitmq : formByDiscovery(ramNodes);
  return {
    machines: hosts.map((host, index) => ({
      name: host,
      services: [
        rabbitmqPlan({
          ...files,
          host,
          withoutFeatureFlags,
          peers: isPrepared ? undefined : hosts,
          type: index < count - ramNodes ? 'disc' : 'ram',
        }),
      ],
    })),
    // Only the further queues still have messages at the final restart.
    ...(durability.queue === 'mirrored' && queues > 0
      ? withOrderedRestart(form)
      : { form, stop: stopRabbitmq }),
    speak: (machines) => speak(machines, { durability, queues }),
  };
}

/** The protocol, with the data models `routing` and `set`. The stream of `set` counts towards the redundancy. */
function speak(machines: readonly Machine[], queues: Queues): ProtocolSystem {
  const system = rabbitmqProtocol(machines, queues);
  const { queue } = system.dataModels;
  let hasStream = false;
  return {
    ...system,
    watch: (machine, all) =>
      withStreamReplica(system.watch(machine, all), {
        clock: monotonicClock,
        nodes: all.length,
        isDeclared: () => hasStream,
        ask: (withinMs) => expectInSync(machine, withinMs),
      }),
    redundancy: (seen) => withAllReplicas(system.redundancy(seen), seen),
    dataModels: {
      queue,
      routing: rabbitmqRouting(queue, queues.durability),
      set: rabbitmqStream(queue, () => {
        hasStream = true;
      }),
    },
  };
}
