import { isLess, whyUntestable } from '../../../configuration/text/untestable-settings.ts';

/** mariadb.com/docs/galera-cluster, "Flow Control in Galera Cluster" */
export const untestedGaleraSettings = whyUntestable([
  {
    names: /^gcs\.fc_\w+$/,
    why: 'no node in a run falls far behind, and these settings control when flow control makes the others wait for it',
  },
  {
    names: /^max_allowed_packet$/,
    isRisky: isLess,
    why: 'no run sends a large statement, and statements above this limit are rejected',
  },
  // 3,600 s is the default connection_recycle_time of oslo.db.
  {
    names: /^wait_timeout$/,
    isRisky: (after, before) => after < Math.min(before, 3_600),
    why: 'no connection in a run is idle, and idle pooled connections are closed after this time',
  },
]);
