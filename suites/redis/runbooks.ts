import { runbook } from '../support/runbook.ts';

export const redisManualFailover = runbook('redis-manual-failover');
export const redisManualFailoverUnfenced = runbook('redis-manual-failover-unfenced');
export const redisPrimaryReturnsAsReplica = runbook('redis-primary-returns-as-replica');
export const redisPrimaryReturnsEmpty = runbook('redis-primary-returns-empty');
