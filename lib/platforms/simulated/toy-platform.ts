import type { Clock } from '../../core/async/clock.ts';
import type { Machine } from '../../core/cluster/machine.ts';
import { CLIENTS } from '../../core/cluster/network.ts';
import type { PlaybookRequest, PlaybookResult } from '../../core/cluster/playbook.ts';
import { type Journal, noJournal } from '../../core/model/journal.ts';
import type { Cluster, Platform } from '../../core/model/platform.ts';
import type { ToyCluster } from './toy-cluster.ts';
import { toyMachine } from './toy-machine.ts';
import { ToyNetwork } from './toy-network.ts';

/** What a playbook does with the toy's machines. */
export type ToyPlaybook = (
  request: PlaybookRequest,
  on: { readonly machines: readonly Machine[]; readonly clock: Clock },
) => Promise<PlaybookResult>;

export interface ToyPlatformOptions extends Pick<Cluster, 'fencingGap' | 'assertSupported'> {
  readonly cluster: ToyCluster;
  readonly clock: Clock;
  readonly journal?: Journal;
  readonly playbook?: ToyPlaybook | undefined;
}

/** A platform without Docker: simulated machines around a toy cluster. */
export function toyPlatform({
  cluster,
  clock,
  journal = noJournal,
  playbook,
  fencingGap,
  assertSupported,
}: ToyPlatformOptions): Platform {
  const air = new ToyNetwork(clock);
  const { faults } = cluster.dials;
  const machines = cluster.nodes.map((node) => toyMachine({ node, cluster, clock, air, faults }));
  return {
    clock,
    versions: { platform: 'memory' },
    vitals: () => ({
      loopDelayMaxMs: 0,
      cpuStealPercent: null,
      cpuPressurePercent: null,
      computedMs: null,
      waitedMs: null,
      cpuUse: null,
    }),
    diagnose: async () => undefined,
    provision: async (_, { onLog }) => {
      cluster.onLog = ({ name }, line) => onLog({ machine: name, service: 'toyd', line });
      return {
        machines,
        clients: air.observerOf(CLIENTS),
        journal,
        fencingGap,
        assertSupported,
        playbook: playbook && ((request) => playbook(request, { machines, clock })),
        [Symbol.asyncDispose]: async () => undefined,
      };
    },
  };
}
