import Table from 'cli-table3';
import { shortLine } from '../../core/text/short-line.ts';
import { formatValue } from '../../core/verdict/format-value.ts';
import type { Report } from '../../core/verdict/report.ts';
import type { VerdictKind } from '../../core/verdict/verdict.ts';
import {
  failedDurations,
  judgementsOf,
  KEY_MEASURES,
  type ServiceCell,
  type ServiceRow,
  servicesOf,
} from '../facts/services.ts';
import { formatFinding } from '../text/format.ts';

/** One row for each service with its RTO, limit, RPO and lost writes; undefined if none was measured. */
export function servicesTable(
  report: Report,
  mark: (kind: VerdictKind) => string,
): string | undefined {
  // A terminal has room for one more column.
  const added = failedDurations(report, KEY_MEASURES).slice(0, 1);
  const rows = servicesOf(report, [...KEY_MEASURES, ...added]);
  if (rows.every(({ cells }) => cells.every((cell) => cell === undefined))) return undefined;
  const table = new Table({
    head: ['', 'service', 'RTO', 'limit', 'RPO', 'lost writes', ...added],
    style: { head: [], border: [], compact: true },
  });
  for (const row of rows) {
    const { workload, system, cells } = row;
    const [rto, rpo, lost, ...others] = cells;
    const verdict = verdictOf(report, row);
    table.push([
      verdict === undefined ? 'no limits' : mark(verdict),
      shortLine(workload === system ? workload : `${workload} (${system})`),
      [cellText(rto), ...(rto?.impact ?? [])].join('\n'),
      rto?.limit === undefined ? NONE : formatValue(rto.measure, rto.limit),
      cellText(rpo),
      cellText(lost),
      ...others.map(cellText),
    ]);
  }
  return table.toString();
}

const NONE = '–';

/** Covers every assertion of the service, so that a row never passes beside a failure. */
function verdictOf(report: Report, row: ServiceRow): VerdictKind | undefined {
  const verdicts = judgementsOf(report, row).map(({ verdict }) => verdict);
  if (report.verdict.inconclusiveReasons.length > 0) verdicts.push('unknown');
  return (['fail', 'unknown', 'pass'] as const).find((kind) => verdicts.includes(kind));
}

function cellText(cell: ServiceCell | undefined): string {
  if (cell === undefined || cell.worst.notApplicable !== undefined) return NONE;
  // An RPO of 0 means that nothing was lost, which is exact.
  if (cell.measure.name === 'rpo' && cell.worst.status === 'known' && cell.worst.value === 0)
    return '0';
  if (cell.worst.status === 'unknown') return 'unknown';
  return `${formatFinding(cell.measure, cell.worst)}${cell.fault === undefined ? '' : ` (${cell.fault})`}`;
}
