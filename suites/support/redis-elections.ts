import { expect } from 'vitest';
import { consoleReport, predictRedisLoss, type Report } from '../../lib/index.ts';

/** How often sentinels split their votes, so that none was elected. */
const lostElections = ({ history }: Report): number =>
  history.events.of('log').filter(({ line }) => line.includes('-failover-abort-not-elected'))
    .length;

/**
 * Judges a run in which the sentinels split their votes. The failover may then take longer by the
 * predicted cost of a lost election; every other assertion must hold.
 */
export function lostAnElection(report: Report): boolean {
  if (lostElections(report) === 0) return false;
  const words = consoleReport(report, { colour: 'no', verbose: true });
  const { maxMs, lostElectionMs } = predictRedisLoss();
  const { kind, doubts, judgements } = report.verdict;
  expect(['pass', 'fail'], words).toContain(kind);
  expect(doubts, words).toEqual([]);
  for (const { measure, finding, verdict } of judgements) {
    if (verdict === 'pass') continue;
    expect([verdict, measure.name], words).toEqual(['fail', 'rto.all']);
    expect(finding.status === 'known' ? finding.value : Number.POSITIVE_INFINITY).toBeLessThan(
      maxMs + lostElectionMs,
    );
  }
  return true;
}
