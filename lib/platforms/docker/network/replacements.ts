import { allAfterSettled } from '../../../core/async/all-after-settled.ts';
import type { RenewableNetwork } from './machine-network.ts';

type Rules = Pick<RenewableNetwork, 'followPeers' | 'imposeAgain'>;

/** Keeps the network faults of a cluster in force while machines get new network namespaces. */
export interface Replacements {
  add(network: Rules): void;
  /** Runs `renew`, which gives one machine new namespaces, and then updates the rules of all. */
  replace(network: Rules, renew: () => Promise<unknown>): Promise<void>;
}

export function replacements(): Replacements {
  const present = new Set<Rules>();
  return {
    add: (network) => void present.add(network),
    replace: async (network, renew) => {
      present.delete(network);
      await renew();
      await network.imposeAgain();
      present.add(network);
      await allAfterSettled([...present].map((one) => one.followPeers()));
    },
  };
}
