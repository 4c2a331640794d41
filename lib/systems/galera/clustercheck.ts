import type { ServicePlan } from '../../core/model/topology.ts';
import { CHECK_PORT, CLUSTERCHECK, GALERA } from './constants.ts';

/**
 * The HTTP health check for proxies in front of Galera. It returns 200 if the node is synced and in
 * the primary component. A login check is not enough, because a node without quorum also accepts
 * logins.
 */
export const clustercheckPlan: ServicePlan = {
  name: CLUSTERCHECK,
  system: GALERA,
  image: 'galera',
  port: CHECK_PORT,
  environment: ({ address }) => ({ GALERA_ADDRESS: address }),
  data: [],
  arguments: () => ['clustercheck', `${CHECK_PORT}`],
  memoryMiB: 16,
};
