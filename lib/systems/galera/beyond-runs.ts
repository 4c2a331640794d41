import { isLess, whyBeyondRuns } from '../../core/beyond-runs.ts';

/** mariadb.com/docs/galera-cluster, "Flow Control in Galera Cluster" */
export const beyondGaleraRuns = whyBeyondRuns([
  {
    names: /^gcs\.fc_\w+$/,
    why: 'no node of a run falls far behind: these say when the others wait for it',
  },
  {
    names: /^max_allowed_packet$/,
    isRisky: isLess,
    why: 'no statement of a run is large: larger ones are refused',
  },
  // connection_recycle_time of oslo.db, by default.
  {
    names: /^wait_timeout$/,
    isRisky: (after, before) => after < Math.min(before, 3_600),
    why: 'no connection of a run is idle: those of a pool are closed after that time',
  },
]);
