/** The system's name, in topologies, workloads and reports. */
export const REDIS = 'redis';

/** The services of a machine. */
export const SERVER = 'redis';
export const SENTINEL = 'sentinel';

/** The name under which sentinels monitor the primary, as in Redis's example file. */
export const MASTER = 'mymaster';
