import { expect } from 'vitest';
import { fails, firstValue, passes, test } from '../support/scenario-test.ts';
import { swiftLosses, swiftPartition } from './basic.ts';

test('objects survive the loss of a node, of a disk, and a power cut of all', passes(swiftLosses));

test(
  'a partition gives stale objects and listings, until the replicas agree again',
  fails(swiftPartition, ['stale-reads']),
  (report) => {
    const failed = report.verdict.judgements.filter(({ verdict }) => verdict === 'fail');
    expect(failed.map(({ finding }) => finding.subject.workload)).toEqual(['objects', 'set']);
    expect(firstValue(report, 'rto.redundancy')).toBeGreaterThan(15_000);
  },
);
