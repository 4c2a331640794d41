import { expect } from 'vitest';
import { consoleReport, type Report } from '../../lib/index.ts';

/**
 * Judges a run in which a fault hit an order in flight, which is random. A service acknowledges a
 * message before it processes it, so such servers and volumes may never complete. Their rows must
 * exist, and every other assertion must pass.
 */
export function ordersWereInFlight(report: Report): boolean {
  const words = consoleReport(report, { colour: 'no', verbose: true });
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
