import type { Clock } from '../../core/async/clock.ts';
import { CLIENTS } from '../../core/cluster/network.ts';
import { type Journal, noJournal } from '../../core/model/journal.ts';
import type { Platform } from '../../core/model/platform.ts';
import type { ToyCluster } from './toy-cluster.ts';
import { toyMachine } from './toy-machine.ts';
import { ToyNetwork } from './toy-network.ts';

export interface ToyPlatformOptions {
  readonly cluster: ToyCluster;
  readonly clock: Clock;
  readonly journal?: Journal;
}

/** A platform without Docker: simulated machines around a toy cluster. */
export function toyPlatform({ cluster, clock, journal = noJournal }: ToyPlatformOptions): Platform {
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
        [Symbol.asyncDispose]: async () => undefined,
      };
    },
  };
}
