import { expect } from 'vitest';
import { consoleReport, type Report } from '../../lib/index.ts';

/**
 * A service acknowledges a message before it works on it, so chance decides whether a blow meets an order that is on its
 * way. Servers and volumes may then never get done. Their rows must be there, and all else that is expected must hold.
 */
export function ordersWereOnTheirWay(report: Report): boolean {
  const words = consoleReport(report, { colour: 'no' });
  const { kind, doubts, judgements } = report.verdict;
  if (kind !== 'fail') return false;
  expect(doubts, words).toEqual([]);
  for (const { measure, finding } of judgements.filter(({ verdict }) => verdict !== 'pass')) {
    expect([measure.name, finding.status], words).toEqual(['lost-writes', 'known']);
    expect(['servers', 'volumes'], words).toContain(finding.subject.workload);
    expect(finding.note, words).not.toContain('not listed');
  }
  return true;
}
