/** The name of the system (in topologies, workloads and reports) and of its service. */
export const MEMCACHED = 'memcached';

/** Where clients connect. */
export const MEMCACHED_PORT = 11211;
