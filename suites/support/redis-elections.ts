import { exec, named, predictRedisLoss, type Scenario, service } from '../../lib/index.ts';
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

/**
 * Only the sentinel of redis-2 starts elections, so the votes cannot split. The others never reach
 * their quorum, but still report the primary as down, and vote. The faults must spare that sentinel.
 */
export const oneCandidate: Pick<Scenario, 'setup'> = {
  setup: [
    {
      step: exec({ command: 'redis-cli -e -p 26379 sentinel set mymaster quorum 4' }),
      target: service('sentinel', named('redis-1', 'redis-3')),
    },
  ],
};
