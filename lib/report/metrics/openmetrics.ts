import { isDeepStrictEqual } from 'node:util';
import type { Report } from '../../core/verdict/report.ts';
import { exitCodes } from '../../core/verdict/verdict.ts';
import { outagePhases } from '../../judge/measures/recovery/outage-phases.ts';
import { seenPhases } from '../facts/phases.ts';
import { type MetricFamily, metricsText, type Sample } from './families.ts';
import { type Quantity, type Reading, readingsOf } from './readings.ts';

const quantities: readonly Quantity[] = [
  {
    name: 'blackstart_rto',
    unit: 'seconds',
    meaning: 'Recovery time after a fault, by clock (any, all, performance, redundancy)',
    measures: {
      'rto.any': { clock: 'any' },
      'rto.all': { clock: 'all' },
      'rto.performance': { clock: 'performance' },
      'rto.redundancy': { clock: 'redundancy' },
    },
  },
  {
    name: 'blackstart_rpo',
    unit: 'seconds',
    meaning: 'Time between the fault and the most distant acknowledged write that was lost',
    measures: { rpo: {} },
  },
  {
    name: 'blackstart_acknowledged_writes_lost',
    meaning: 'Acknowledged writes that are missing from at least one final read',
    measures: { 'lost-writes': {} },
  },
  {
    name: 'blackstart_two_primaries',
    unit: 'seconds',
    meaning:
      'Split brain: time during which two machines reported being primary of disjoint groups',
    measures: { 'two-primaries': {} },
  },
];

/**
 * A run for Prometheus' textfile collector, in base units. An unknown, censored or inconclusive
 * finding has no value, so that it is never read as 0. `blackstart_without_value` lists those.
 */
export function openMetricsReport(report: Report): string {
  const { header } = report.history;
  const found = quantities.map((quantity) => ({
    quantity,
    readings: readingsOf(report, quantity),
  }));
  return metricsText([
    ...verdictFamilies(report),
    ...found.flatMap(({ quantity, readings }) => familiesOf(quantity, readings)),
    phaseMetrics(report),
    {
      name: 'blackstart_without_value',
      help: '1 for a finding without a value: status is unknown, censored (longer than the recording) or doubtful (the run was inconclusive).',
      samples: found.flatMap(({ readings }) =>
        readings
          .filter(({ status }) => status !== 'known')
          .map(({ measure, subject, status }) => ({
            labels: { scenario: header.scenario, measure, ...subject, status },
            value: 1,
          })),
      ),
    },
  ]);
}

/** The metrics of the run as a whole. */
function verdictFamilies({ history: { header, events }, verdict }: Report): MetricFamily[] {
  const { scenario, run, seed, topology } = header;
  const judged = (kind: string) => verdict.judgements.filter((one) => one.verdict === kind).length;
  return [
    {
      name: 'blackstart_verdict',
      help: 'Verdict of the last run: 1 for its verdict, 0 for the others.',
      samples: Object.keys(exitCodes).map((kind) => ({
        labels: { scenario, verdict: kind },
        value: kind === verdict.kind ? 1 : 0,
      })),
    },
    {
      name: 'blackstart_expectations',
      help: 'Number of assertions of the last run, by verdict.',
      samples: ['pass', 'fail', 'unknown'].map((kind) => ({
        labels: { scenario, verdict: kind },
        value: judged(kind),
      })),
    },
    {
      name: 'blackstart_run_start_timestamp_seconds',
      unit: 'seconds',
      help: 'When the last run began, since the Unix epoch.',
      samples: [{ labels: { scenario }, value: Date.parse(header.startedAt) / 1_000 }],
    },
    {
      name: 'blackstart_run_duration_seconds',
      unit: 'seconds',
      help: 'How long the last run was recorded.',
      samples: [{ labels: { scenario }, value: events.endMs / 1_000 }],
    },
    {
      name: 'blackstart_run_info',
      help: 'Always 1. The labels identify the last run.',
      samples: [{ labels: { scenario, run, seed: `${seed}`, topology: topology.name }, value: 1 }],
    },
  ];
}

/**
 * The families of a quantity: its value, its lower bound if censored, its resolution and its limit.
 */
function familiesOf(
  { name, unit, meaning }: Quantity,
  readings: readonly Reading[],
): readonly MetricFamily[] {
  const suffix = unit === undefined ? '' : `_${unit}`;
  const inUnit = (value: number) =>
    unit === undefined ? value : Number((value / 1_000).toFixed(9));
  const family = (
    infix: string,
    help: string,
    pick: (reading: Reading) => number | undefined,
  ): MetricFamily => ({
    name: `${name}${infix}${suffix}`,
    ...(unit === undefined ? {} : { unit }),
    help: `${help}.`,
    samples: readings.flatMap((reading): Sample[] => {
      const value = pick(reading);
      const { scenario, labels, subject } = reading;
      if (value === undefined) return [];
      return [{ labels: { scenario, ...labels, ...subject }, value: inUnit(value) }];
    }),
  });
  return [
    family('', meaning, ({ status, finding }) =>
      status === 'known' && finding.status === 'known' ? finding.value : undefined,
    ),
    family(
      '_at_least',
      `${meaning}: lower bound, because the recording ended first`,
      ({ finding }) => (finding.status === 'censored' ? finding.atLeast : undefined),
    ),
    family('_resolution', `${meaning}: resolution of the value`, ({ status, finding }) =>
      status === 'known' && finding.status === 'known' ? finding.resolution : undefined,
    ),
    family('_bound', `${meaning}: limit of its assertion`, ({ limit }) => limit),
  ];
}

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
