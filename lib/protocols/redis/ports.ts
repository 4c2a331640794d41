/** The servers' port for clients. */
export const REDIS_PORT = 6379;

/** The sentinels' port, for clients and for each other. */
export const SENTINEL_PORT = 26379;
