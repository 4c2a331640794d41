import type { WorkloadFacts } from '../../core/history/format/header.ts';
import { formatMs } from '../../core/text/duration.ts';
import { plural } from '../../core/text/plural.ts';
import { shortLine } from '../../core/text/short-line.ts';
import type {
  ClientImpact,
  CountedError,
} from '../../judge/measures/availability/client-impact.ts';

/** What clients had, as clauses: for how long nothing was served, and how many operations failed or were slow. */
export const impactClauses = (impact: ClientImpact, workload: WorkloadFacts): readonly string[] => [
  ...unserved(impact),
  counts(impact, workload),
];

function unserved({ unservedMs, unservedKind }: ClientImpact): readonly string[] {
  const [longest] = unservedMs;
  const others = unservedMs.length > 1 ? ` (the longest of ${unservedMs.length} such periods)` : '';
  return [
    ...(longest === undefined ? [] : [`nothing was served for ${formatMs(longest)}${others}`]),
    ...(unservedKind === undefined
      ? []
      : [`no "${unservedKind.f}" succeeded for ${formatMs(unservedKind.ms)}`]),
  ];
}

/** If nothing was served for this share of the outages, their own length adds nothing. */
const NEARLY_ALL = 0.95;

function counts(impact: ClientImpact, { deadlineMs }: WorkloadFacts): string {
  const { failed, slow, operations, outages, duringMs, unservedMs } = impact;
  const isTotal = outages === 1 && unservedMs.some((ms) => ms >= NEARLY_ALL * duringMs);
  const some = (count: number): string =>
    isTotal || count === operations
      ? plural(count, 'operation')
      : `${number(count)} of ${number(operations)} operations`;
  const periods = outages > 1 ? `${outages} periods that total ` : '';
  const during = isTotal ? '' : ` during ${periods}${formatMs(duringMs)}`;
  const late = `took longer than ${formatMs(deadlineMs)}`;
  if (failed === 0) return `${some(slow)} ${late}${during}, and none failed`;
  return `${some(failed)} ${outcomeOf(impact)}${during}${errorsOf(impact)}${slow === 0 ? '' : `, and ${number(slow)} more ${late}`}`;
}

/** The evidence uses the same words for each operation. */
function outcomeOf({ failed, unknown }: ClientImpact): string {
  if (unknown === 0) return 'failed';
  return `${unknown < failed ? 'failed or ' : ''}had an unknown outcome`;
}

/** These codes of our clients often say only that operations queued up behind the one that shows the cause. */
const WITHOUT_CAUSE: ReadonlySet<string> = new Set(['NOT_SENT', 'NO_ANSWER']);
const ERROR_LENGTH = 160;

/** The most frequent error that may show the cause, the most frequent other one, and how many remain. */
function errorsOf({ errors, failed }: ClientImpact): string {
  const first = errors.find(({ code }) => !WITHOUT_CAUSE.has(code)) ?? errors[0];
  if (first === undefined) return '';
  if (first.count === failed) return ` (${describeErrors(first)})`;
  const shown = [first, ...errors.filter((one) => one !== first).slice(0, 1)];
  const rest = shown.reduce((left, { count }) => left - count, failed);
  const others = rest === 0 ? '' : `; ${plural(rest, 'other')}`;
  return ` (${shown.map((one) => `${number(one.count)} × ${describeErrors(one)}`).join('; ')}${others})`;
}

function describeErrors({ code, message, isExample }: CountedError): string {
  const line = (text: string): string =>
    shortLine(text.replaceAll(/\s+/g, ' ').trim(), ERROR_LENGTH);
  if (isExample) return `${line(code)}, such as "${line(message)}"`;
  return line(message.includes(code) ? message : `${code} ${message}`);
}

const number = (count: number): string => count.toLocaleString('en');
