import { isDeepStrictEqual } from 'node:util';
import type { Report } from '../core/report.ts';
import { outagePhases } from '../measures/outage-phases.ts';
import type { MetricFamily } from './metric-families.ts';
import { readingsOf } from './metric-readings.ts';
import { seenPhases } from './phases.ts';

/** The observed phases of each recovery time, unless it is inconclusive. */
export function phaseMetrics(report: Report): MetricFamily {
  const readings = readingsOf(report, { name: '', meaning: '', measures: { 'rto.all': {} } });
  const samples = outagePhases(report).flatMap((outage) => {
    const reading = readings.find(({ finding }) =>
      isDeepStrictEqual(finding.subject, outage.subject),
    );
    if (reading?.status !== 'known') return [];
    return seenPhases(outage).map(({ phase, ms }) => ({
      labels: { scenario: reading.scenario, ...reading.subject, phase },
      value: Number((ms / 1_000).toFixed(9)),
    }));
  });
  return {
    name: 'blackstart_outage_phase_seconds',
    unit: 'seconds',
    help: 'Part of a recovery time, by phase. A phase that was not observed is included in the next one.',
    samples,
  };
}
