import { isDeepStrictEqual } from 'node:util';
import { subjectNames } from '../../history/stored-names.ts';
import { outagePhases } from '../../judge/measures/recovery/outage-phases.ts';
import type { Finding, Measure } from '../../judge/verdict/measure.ts';
import type { Report } from '../../judge/verdict/report.ts';
import { hostDelayOf, stallEffectOf } from '../../judge/verdict/stall-effects.ts';
import { exitCodes } from '../../judge/verdict/verdict.ts';
import { asJudged, limitOf } from '../facts/findings.ts';
import { seenPhases } from '../facts/phases.ts';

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
    meaning: 'Length of the period from which acknowledged writes were lost (RPO)',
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
      help: '1 for a finding without a value: status is unknown, censored (only a lower bound is known) or doubtful (the run was inconclusive).',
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
      `${meaning}: lower bound, if the value itself is not known`,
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

/** A quantity that is exported as a metric. */
interface Quantity {
  /** Without the unit. */
  readonly name: string;
  readonly unit?: 'seconds';
  readonly meaning: string;
  /** Its measures, each with the labels that distinguish it from the others. */
  readonly measures: Readonly<Record<string, Labels>>;
}

/** A finding as it is published. */
interface Reading {
  readonly measure: string;
  readonly scenario: string;
  readonly labels: Labels;
  readonly subject: Labels;
  readonly status: Finding['status'] | 'doubtful';
  readonly finding: Finding;
  readonly limit: number | undefined;
}

/** The findings of a quantity, for all of its subjects. */
function readingsOf(report: Report, { measures }: Quantity): readonly Reading[] {
  const { scenario } = report.history.header;
  return report.measurements.flatMap(({ measure, findings }) => {
    const labels = measures[measure.name];
    if (labels === undefined) return [];
    const applicable = findings.filter(({ notApplicable }) => notApplicable === undefined);
    return applicable.map((raw): Reading => {
      const finding = asJudged(report, measure, raw);
      const { faultIndex, step, workload, system } = finding.subject;
      return {
        measure: measure.name,
        scenario,
        labels,
        finding,
        subject: subjectNames.toStored({
          workload,
          system,
          faultIndex: counted(faultIndex),
          step: counted(step),
        }),
        status: isInconclusive(report, measure, finding) ? 'doubtful' : finding.status,
        limit: limitOf(report, measure.name, finding),
      };
    });
  });
}

/** Faults and steps are counted from 1, as in every report. */
const counted = (position: number | undefined): string | undefined =>
  position === undefined ? undefined : `${position + 1}`;

/**
 * A time or a count of 0 cannot be trusted in an inconclusive run. A loss is evidence in any run.
 */
function isInconclusive(report: Report, measure: Measure, finding: Finding): boolean {
  if (finding.status !== 'known') return false;
  if (measure.kind === 'safety' && finding.value > 0) return false;
  const { history, verdict } = report;
  const isWhole = verdict.kind !== 'error' && verdict.kind !== 'skipped';
  const isSure =
    stallEffectOf(measure, finding, history).kind !== 'doubtful' &&
    hostDelayOf(measure, finding, history) === undefined;
  return !isWhole || !isSure || verdict.inconclusiveReasons.length > 0;
}

/** The labels of a sample. Undefined labels are left out. */
type Labels = Readonly<Record<string, string | undefined>>;

interface Sample {
  readonly labels: Labels;
  readonly value: number;
}

/** A gauge. A run has no counters or histograms. */
interface MetricFamily {
  /** Ends in `_` and the unit, if there is one. */
  readonly name: string;
  readonly unit?: 'seconds';
  /** One sentence without quotation marks: the two text formats disagree on how to escape them. */
  readonly help: string;
  readonly samples: readonly Sample[];
}

/**
 * Writes text that is valid both as OpenMetrics and as Prometheus text. The textfile collector
 * refuses timestamps and the types that only OpenMetrics has (state sets, infos), so every family
 * is a gauge. A family without samples is left out.
 */
function metricsText(families: readonly MetricFamily[]): string {
  const lines = families.filter(({ samples }) => samples.length > 0).flatMap(familyLines);
  return [...lines, '# EOF', ''].join('\n');
}

function familyLines({ name, unit, help, samples }: MetricFamily): readonly string[] {
  return [
    `# HELP ${name} ${help}`,
    `# TYPE ${name} gauge`,
    ...(unit === undefined ? [] : [`# UNIT ${name} ${unit}`]),
    ...samples.map(({ labels, value }) => `${name}{${labelText(labels)}} ${value}`),
  ];
}

const labelText = (labels: Labels): string =>
  Object.entries(labels)
    .flatMap(([name, value]) => (value === undefined ? [] : [`${name}="${escaped(value)}"`]))
    .join(',');

const escaped = (value: string): string =>
  value.toWellFormed().replaceAll('\\', '\\\\').replaceAll('"', '\\"').replaceAll('\n', '\\n');
