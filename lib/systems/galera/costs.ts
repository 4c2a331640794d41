import type { Topology } from '../../core/model/topology.ts';
import type { Costs, LossContext, MultiNodeLoss, PredictedCost } from '../../core/product/loss.ts';
import { ARBITRATOR, GALERA } from './constants.ts';
import {
  predictGaleraBlackStart,
  predictGaleraJoin,
  predictGaleraLoss,
  predictGaleraSilence,
} from './predict.ts';

export const galeraCosts: Costs = {
  carrier: 'mariadb',
  behind: 'edge',
  of: (loss, at) => {
    const { layers } = at;
    // With two voters, losing one means losing the majority.
    if (votersIn(at.topology) < 3) return majorityLossCost({ ...loss, count: 1 }, at);
    switch (loss.how) {
      case 'dies':
        return { of: 'a node that dies', prediction: predictGaleraLoss(layers()) };
      case 'silent':
        return { of: 'a node that stops responding', prediction: predictGaleraSilence(layers()) };
      case 'leaves':
        return {
          of: 'the return of a node',
          prediction: predictGaleraJoin(layers()),
          about: 'return',
        };
    }
  },
  ofMany: majorityLossCost,
};

/**
 * The cost of losing the majority. There is none if a majority survives, or if the nodes left
 * cleanly or were only unreachable, because the cluster then recognizes them again.
 */
function majorityLossCost(
  { count, how, returns }: MultiNodeLoss,
  { topology, layers }: LossContext,
): PredictedCost | undefined {
  if (2 * count < votersIn(topology) || how === 'leaves' || returns !== 'anew') return undefined;
  const prediction = predictGaleraBlackStart(layers());
  return prediction && { of: 'the loss of the majority', prediction };
}

const votersIn = ({ machines }: Topology): number =>
  machines.filter(({ services }) =>
    services.some(({ system }) => system === GALERA || system === ARBITRATOR),
  ).length;
