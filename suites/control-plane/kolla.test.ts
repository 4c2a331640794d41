import { expect } from 'vitest';
import { loggedBy } from '../support/logs.ts';
import type { Outcome } from '../support/outcome.ts';
import type { Report } from '../support/scenario-test.ts';
import { fails, test } from '../support/scenario-test.ts';
import { controlPlaneKolla2026BlackStart, controlPlaneKollaBlackStart } from './basic.ts';

/**
 * After most power cuts, the append-only files end in zeros, and Kolla-Ansible does not repair them
 * (docs/reference/known-defects.md#redis-does-not-start-after-a-power-cut). Those servers stay down, and cannot be read. A second power cut
 * is then not proven for them.
 */
function redisRejectedItsFile(report: Report): Outcome | undefined {
  const machines = loggedBy(report, /Bad file format reading the append only file/);
  if (machines.length === 0) return undefined;
  const down = report.history.events.of('phase').flatMap((phase) => phase.down ?? []);
  expect(down.filter(({ service }) => !['redis', 'sentinel'].includes(service))).toEqual([]);
  for (const { verdict, finding } of report.verdict.judgements)
    if (verdict === 'unknown' && finding.status === 'unknown')
      expect(finding.subject.workload).toBe('coordination');
  return {
    name: `Redis rejected its append-only file on ${machines.join(', ')}`,
    failsBy: ['lost-writes', 'nodes-down'],
    mayBeUnknown: /no final read/,
    mayBeInconclusive: /^fault 2 .*expected that controller-\d\/redis ran before/,
  };
}

/** Checks which workloads lost writes, and how many. */
function expectLosses(
  { verdict }: Report,
  must: string,
  atMost: Readonly<Record<string, number>>,
): void {
  const lost = verdict.judgements
    .filter(({ measure, verdict }) => measure.name === 'lost-writes' && verdict === 'fail')
    .map(({ finding }) => finding);
  expect(lost.map(({ subject }) => subject.workload)).toContain(must);
  for (const finding of lost) {
    const { workload = '' } = finding.subject;
    expect(finding.status === 'known' && finding.value, workload).toBeLessThanOrEqual(
      atMost[workload] ?? 0,
    );
  }
}

/** What a power cut may lose of a server that flushes once a second: the writes of two seconds, at each workload's rate. */
const ofOneCut = { database: 2 * 200, projects: 2 * 1, coordination: 2 * 25 };

test(
  'a Kolla-Ansible control plane that flushes once a second loses acknowledged rows in a black start',
  fails(controlPlaneKollaBlackStart, ['lost-writes'], { also: redisRejectedItsFile }),
  (report) => {
    const ofTwoCuts = Object.entries(ofOneCut).map(([name, count]) => [name, 2 * count]);
    expectLosses(report, 'database', Object.fromEntries(ofTwoCuts));
  },
);

test(
  'with the settings and versions of Kolla-Ansible 2026.1, a black start loses acknowledged writes',
  fails(controlPlaneKolla2026BlackStart, ['lost-writes'], { also: redisRejectedItsFile }),
  // Rows survive if a node has just flushed. The kernel flushes a stream's 25 messages a second after 35 s at the latest.
  (report) => expectLosses(report, 'stream', { ...ofOneCut, database: 2 * 50, stream: 35 * 25 }),
);
