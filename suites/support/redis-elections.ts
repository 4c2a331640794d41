import { predictRedisLoss } from '../../lib/index.ts';
import { loggedBy } from './logs.ts';
import type { Variation } from './outcome.ts';

/** If the sentinels split their votes, a failover takes longer by the predicted cost of a lost election. */
export const lostAnElection: Variation = (report) => {
  if (loggedBy(report, /-failover-abort-not-elected/).length === 0) return undefined;
  const { maxMs, lostElectionMs } = predictRedisLoss();
  return {
    name: 'the sentinels split their votes',
    failsBy: [],
    mayFail: [{ measure: 'rto.all', atMost: maxMs + lostElectionMs }],
  };
};
