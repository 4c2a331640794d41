import { type Costs, costOfLeader } from '../../core/product/loss.ts';
import { SENTINEL } from './constants.ts';
import { predictRedisLoss } from './predict.ts';

export const redisCosts: Costs = {
  carrier: 'redis',
  of: (loss, { topology, layers }) => {
    if (loss.role === 'replica') return undefined;
    const [config = '', ...overlays] = [layers()].flat();
    const sentinels = topology.machines.filter(({ services }) =>
      services.some(({ name }) => name === SENTINEL),
    ).length;
    // A failed machine takes its sentinel with it.
    const sentinelsLeft = loss.service === undefined ? sentinels - 1 : sentinels;
    // One of the remaining servers becomes the primary.
    const replicasLeft = topology.machines.length - 2;
    const left = { sentinelsLeft, replicasLeft };
    return costOfLeader('the primary', loss, predictRedisLoss({ config, overlays, ...left }));
  },
};
