import { isDeepStrictEqual } from 'node:util';
import { distinct } from '../../core/lists.ts';
import { formatMs } from '../../core/text/duration.ts';
import { shortLine } from '../../core/text/short-line.ts';
import { plural } from '../../core/text/wording.ts';
import type { PeriodImpact } from '../../judge/measures/availability/client-impact.ts';
import { formatFault } from '../../judge/verdict/format-subject.ts';
import { formatValue } from '../../judge/verdict/format-value.ts';
import { amountOf, type Finding, type Measure } from '../../judge/verdict/measure.ts';
import type { Report } from '../../judge/verdict/report.ts';
import type { Judgement, VerdictKind } from '../../judge/verdict/verdict.ts';
import {
  brief,
  type Content,
  detail,
  figure,
  hint,
  mark,
  note,
  type Row,
  row,
  type Section,
  section,
  type Text,
  table,
  withoutFigure,
} from '../document/document.ts';
import { asJudged, shownFinding } from '../facts/findings.ts';
import {
  judgementsOf,
  KEY_MEASURES,
  type OutageTotal,
  outageTotalOf,
  type ServiceCell,
  type ServiceRow,
  servicesOf,
} from '../facts/services.ts';
import { durationBar, lengthOf } from '../html/duration-bar.ts';
import { html } from '../html/markup.ts';
import { processName } from '../text/deaf-services.ts';
import { formatFinding } from '../text/format.ts';

/**
 * One row for each service with its RTO, limit, outages, RPO and lost writes, and below it one row for each further limit on
 * its downtime. Undefined if no service was measured.
 */
export function servicesSection(report: Report): Section | undefined {
  const services = servicesOf(report, KEY_MEASURES);
  if (!wasMeasured(services)) return undefined;
  const end = endOf(services, 0);
  const listed = new Set<Judgement>();
  const rows = services.flatMap((service) => {
    // The workloads of one system share its limits.
    const further = furtherLimits(report, service).filter((one) => !listed.has(one));
    for (const one of further) listed.add(one);
    return [serviceRow(report, service, end), ...further.map((one) => limitRow(report, one))];
  });
  const time = listed.size === 0 ? 'RTO' : 'RTO, downtime';
  const hasMany = services.some(({ cells: [rto] }) => (rto?.findings ?? 0) > 1);
  const content = [
    table({
      name: 'services key',
      columns: ['', 'service', time, 'limit', 'outages (sum)', 'RPO', 'lost writes'],
      rows,
    }),
    hint([
      'RTO is the time from the fault until all clients are served again, and later outages count too',
      hasMany && '; the worst of all faults is shown',
      '. The line across its bar is the limit. The outages are all those of the run, with the sum of their lengths. RPO is the length of the period from which acknowledged writes were lost.',
      services.length > 1 && ' Click a service to see it alone in the timeline.',
    ]),
  ];
  return section('Downtime and data loss', content, 'services');
}

/** Whether the table shows that this assertion has failed. */
export function isInTable(report: Report, judgement: Judgement): boolean {
  const services = servicesOf(report, KEY_MEASURES);
  const isLoss = KEY_MEASURES.includes(judgement.measure.name) && judgement.assertion.atMost === 0;
  return (
    wasMeasured(services) &&
    (isLoss || hasRow(judgement)) &&
    services.some((service) => judgementsOf(report, service).includes(judgement))
  );
}

const wasMeasured = (services: readonly ServiceRow[]): boolean =>
  services.some(({ cells }) => cells.some((cell) => cell !== undefined));

function serviceRow(report: Report, service: ServiceRow, end: number): Row {
  const { workload, system, cells } = service;
  const [rto, rpo, lost] = cells;
  const verdict = verdictOf(report, service);
  const link = figure(
    () =>
      html`<a href="#timeline" data-service="${workload}">${workload}</a><span class="meaning">${system}</span>`,
  );
  return row(
    verdict === undefined ? 'no limits' : [mark(verdict), detail(otherReasons(report, service))],
    [link, withoutFigure(nameOf(service))],
    [cellOf(rto, end), rto?.impact && impactNotes(rto.impact)],
    rto?.limit === undefined ? orNone('no limit') : formatValue(rto.measure, rto.limit),
    outagesCell(outageTotalOf(report, service)),
    [cellOf(rpo), detail(limitNote(rpo))],
    [
      cellOf(lost),
      stepsNote(lost),
      detail([note(lost?.worst.note.split(';')[0]), limitNote(lost)]),
    ],
  );
}

/** The console's words are shorter, so that a control plane's table fits on the screen. */
const impactNotes = ({ unservedMs, affected }: PeriodImpact): Text => [
  brief([note(`no service ${formatMs(unservedMs)}`), note(`${affected} failed or late`)]),
  detail([
    note(`${formatMs(unservedMs)} without any service`),
    note(`${plural(affected, 'operation')} affected`),
  ]),
];

/** `3 (7.72 s)`. */
function outagesCell(outages: OutageTotal | undefined): Text {
  if (outages === undefined) return orNone('not measured');
  const { count, totalMs, hasEnded } = outages;
  return count === 0 ? '0' : `${count} (${hasEnded ? '' : '> '}${formatMs(totalMs)})`;
}

const nameOf = ({ workload, system }: ServiceRow): string =>
  shortLine(workload === system ? workload : `${workload} (${system})`);

/** The measures that keep a service from passing, and have no cell in the table. */
function otherReasons(report: Report, service: ServiceRow): Text {
  const open = judgementsOf(report, service).filter(
    (one) => one.verdict !== 'pass' && !KEY_MEASURES.includes(one.measure.name) && !hasRow(one),
  );
  return note(distinct(open.map(({ measure }) => measure.name)).join(', '));
}

/** The measures of the time without normal service. */
const DOWNTIME: ReadonlySet<string> = new Set([
  'rto.all',
  'rto.any',
  'rto.servers',
  'rto.performance',
  'longest-outage',
  'downtime',
  'unavailability',
  'delivery-delay',
  'deaf',
]);

/** Any other time after a fault has a row if it failed. */
const hasRow = ({ measure, verdict, finding }: Judgement): boolean =>
  DOWNTIME.has(measure.name) ||
  (verdict === 'fail' &&
    measure.unit === 'ms' &&
    measure.name !== 'rpo' &&
    finding.subject.faultIndex !== undefined);

/** For each measure and limit that the service's own row does not show, the judgement of its worst fault. */
function furtherLimits(report: Report, service: ServiceRow): readonly Judgement[] {
  const [rto] = service.cells;
  const others = judgementsOf(report, service)
    .filter(hasRow)
    .filter(
      ({ measure, assertion }) => measure.name !== 'rto.all' || assertion.atMost !== rto?.limit,
    );
  const limits = Map.groupBy(
    others,
    ({ measure, assertion }) => `${measure.name} ${assertion.atMost}`,
  );
  return [...limits.values()].flatMap((same) => {
    const kind = worstKind(same.map(({ verdict }) => verdict));
    const deciding = same.filter(({ verdict }) => verdict === kind);
    const worst = shownFinding(
      report,
      same[0]?.measure.name ?? '',
      deciding.map(({ finding }) => finding),
    );
    return deciding.find(({ finding }) => finding === worst) ?? [];
  });
}

function limitRow({ history }: Report, judgement: Judgement): Row {
  const { verdict, measure, finding, assertion } = judgement;
  const isOneOfMany =
    finding.subject.faultIndex !== undefined && history.events.of('injection').length > 1;
  const fault =
    isOneOfMany && amountOf(finding) > 0 ? formatFault(finding.subject, history) : undefined;
  return row(
    mark(verdict),
    `· ${measure.name}`,
    measured(measure, finding, fault),
    formatValue(measure, assertion.atMost),
  );
}

/** Covers every assertion of the service, so that a row never passes beside a failure. */
function verdictOf(report: Report, service: ServiceRow): VerdictKind | undefined {
  const verdicts = judgementsOf(report, service).map(({ verdict }) => verdict);
  if (report.verdict.inconclusiveReasons.length > 0) verdicts.push('unknown');
  return worstKind(verdicts);
}

const worstKind = (verdicts: readonly VerdictKind[]): VerdictKind | undefined =>
  (['fail', 'unknown', 'pass'] as const).find((kind) => verdicts.includes(kind));

const RECOVERY_TITLES: Readonly<Record<string, string>> = {
  'rto.any': 'first success',
  'rto.performance': 'normal latency',
  'rto.redundancy': 'full redundancy',
  'two-primaries': 'split brain',
};

/** The other recovery times of each service, and the time with two primaries. A measure without findings has no column. */
export function recoverySection(report: Report): Content {
  const names = Object.keys(RECOVERY_TITLES).filter((name) =>
    wasMeasured(servicesOf(report, [name])),
  );
  if (names.length === 0) return undefined;
  const services = servicesOf(report, names);
  const ends = names.map((name, column) =>
    name.startsWith('rto.') ? endOf(services, column) : undefined,
  );
  const rows = services.map((service) =>
    row(
      nameOf(service),
      ...service.cells.map((cell, column) => [cellOf(cell, ends[column]), limitNote(cell)]),
    ),
  );
  const columns = ['service', ...names.map((name) => RECOVERY_TITLES[name] ?? name)];
  const content = [
    table({ name: 'services', columns, rows }),
    hint(
      'The times run from the fault until one client is served, until latency is back to normal, and until every replica is back. Split brain is the time during which two nodes reported being primary.',
    ),
  ];
  return section('Other recovery times', content, 'recovery');
}

/** One row for each process that is pinged through the broker. */
export function deafSection(report: Report): Content {
  const found = report.measurements.find(({ measure }) => measure.name === 'deaf');
  if (found === undefined || found.findings.length === 0) return undefined;
  const { measure, findings } = found;
  const judgements = report.verdict.judgements.filter((one) => one.measure.name === 'deaf');
  const rows = findings
    .toSorted(
      (one, other) =>
        lengthOf(other) - lengthOf(one) || processName(one).localeCompare(processName(other)),
    )
    .map((finding) => {
      const own = judgements.filter((one) =>
        isDeepStrictEqual(one.finding.subject, finding.subject),
      );
      const kind = worstKind(own.map(({ verdict }) => verdict));
      return row(
        processName(finding),
        [kind && mark(kind, ''), measured(measure, asJudged(report, measure, finding))],
        { text: finding.status === 'unknown' ? finding.reason : finding.note, style: 'soft' },
      );
    });
  const content = [
    table({ name: 'services', columns: ['process', 'deaf for', 'details'], rows }),
    hint(
      'A process is deaf if it is running but answers no RPC ping, while the broker is healthy and delivers the replies of other processes.',
    ),
  ];
  return section('Deaf processes', content, 'deaf');
}

/** The end of a column's scale, which has room for all of its values and limits. */
function endOf(services: readonly ServiceRow[], column: number): number {
  const lengths = services.flatMap(({ cells }) => {
    const cell = cells[column];
    return cell === undefined ? [] : [cell.limit ?? 0, lengthOf(cell.worst)];
  });
  return Math.max(1, ...lengths) * 1.1;
}

/** `✓ up to 6.34 s ± 21 ms (fault 2)`. With the `end` of a scale, the page also draws it as a bar. */
/** The verdict counts the lost writes of a workload and those of write steps apart. */
const stepsNote = (cell: ServiceCell | undefined): Text =>
  cell?.ofSteps ? ` (${cell.ofSteps.toLocaleString('en')} of write steps)` : undefined;

function cellOf(cell: ServiceCell | undefined, end?: number): Text {
  if (cell === undefined) return orNone('not measured');
  const { measure, worst, findings, verdict, limit, fault } = cell;
  if (worst.notApplicable !== undefined) return measured(measure, worst);
  const isWorst =
    worst.status === 'known' &&
    worst.value > 0 &&
    measure.unit === 'ms' &&
    findings > 1 &&
    verdict !== 'fail';
  return [
    detail([verdict && mark(verdict, ''), isWorst && 'up to ']),
    measured(measure, worst, fault),
    end !== undefined && figure(() => durationBar(worst, { verdict, limit, end })),
    detail(note(describeUnknown(cell))),
  ];
}

function measured(measure: Measure, finding: Finding, fault?: string): Text {
  if (finding.notApplicable !== undefined) return orNone('not applicable');
  // An RPO of 0 means that nothing was lost, which is exact.
  if (measure.name === 'rpo' && finding.status === 'known' && finding.value === 0) return '0';
  if (finding.status === 'unknown') return 'unknown';
  const [value, resolution = ''] = formatFinding(measure, finding).split(/(?= ±)/);
  return [
    value,
    { text: `${resolution}${fault === undefined ? '' : ` (${fault})`}`, style: 'soft' },
  ];
}

/** The console has only a dash for a missing value. */
const orNone = (why: string): Text => [brief('–'), detail({ text: why, style: 'soft' })];

/** A limit of 0 is the usual one, and needs no words. */
const limitNote = (cell: ServiceCell | undefined): Text =>
  cell?.limit ? note(`limit ${formatValue(cell.measure, cell.limit)}`) : undefined;

/** Why the value is unknown, for how many faults, and the worst value of the other faults. */
function describeUnknown({ measure, worst, findings, unknown, worstSeen }: ServiceCell): string {
  if (worst.status !== 'unknown') return '';
  if (worstSeen === undefined || worstSeen.status === 'unknown') return worst.reason;
  return `${worst.reason} (${unknown} of ${findings} faults); the worst of the others is ${formatFinding(measure, worstSeen)}`;
}
