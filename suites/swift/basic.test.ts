import { expect } from 'vitest';
import { loggedBy } from '../support/logs.ts';
import { fails, firstValue, passes, test } from '../support/scenario-test.ts';
import { swiftDamagedCopies, swiftLosses, swiftPartition } from './basic.ts';

test('objects survive the loss of a node, of a disk, and a power cut of all', passes(swiftLosses));

test(
  'a partition gives stale objects and listings, until the replicas agree again',
  // If an object is overwritten after a stale read, no read shows whether that write was lost or late.
  fails(swiftPartition, ['stale-reads'], { unknown: /^lost-writes: .* was then overwritten/ }),
  (report) => {
    const failed = report.verdict.judgements.filter(({ verdict }) => verdict === 'fail');
    expect(failed.map(({ finding }) => finding.subject.workload)).toEqual(['objects', 'set']);
    expect(firstValue(report, 'rto.redundancy')).toBeGreaterThan(15_000);
  },
);

test(
  'the auditor quarantines damaged copies, and the replicators replace them',
  passes(swiftDamagedCopies),
  (report) => expect(loggedBy(report, /failed audit and was quarantined/)).toEqual(['swift-2']),
);
