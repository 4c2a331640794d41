/** The system's name, in topologies, workloads and reports. */
export const REDIS = 'redis';

/** The services of a machine. */
export const SERVER = 'redis';
export const SENTINEL = 'sentinel';

/** The servers' port for clients. */
export const REDIS_PORT = 6379;

/** The sentinels' port, for clients and for each other. */
export const SENTINEL_PORT = 26379;

/** The name under which sentinels monitor the primary, as in Redis's example file. */
export const MASTER = 'mymaster';
