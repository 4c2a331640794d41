import { type Costs, costOfLeader } from '../../core/product/loss.ts';
import { predictKeystoneSilence } from './predict.ts';

/**
 * Keystone's downtime follows from its dependencies: the database, and the virtual IP that leads to
 * it.
 */
export const keystoneCosts: Costs = {
  of: (loss, { layers, costOf }) => {
    if (loss.how !== 'silent' || loss.service !== undefined) return undefined;
    const database = costOf('galera');
    const address = costOf('edge');
    if (database === undefined || address === undefined) return undefined;
    const below = { databaseMs: database.maxMs, addressMs: address.maxMs };
    const prediction = predictKeystoneSilence(below, layers());
    return costOfLeader('a machine with its dependencies', loss, prediction);
  },
};
