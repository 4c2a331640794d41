import { kindOf, rankOf, wordsOf } from '../../core/errors/client-errors.ts';
import { sum } from '../../core/lists.ts';
import { withoutSecrets } from '../../core/text/secrets.ts';
import { plural } from '../../core/text/wording.ts';
import type { History } from '../../history/events.ts';
import type { OperationError } from '../../history/format/values.ts';
import type { Report } from '../../judge/verdict/report.ts';
import { coverageOf, differenceOf, usualIn } from './contrast.ts';
import { failureOf } from './failure.ts';
import { joined, type Period, periodAt, periodsOf, positionAt } from './periods.ts';

const LINE_LENGTH = 168;

interface ClientError extends Period {
  readonly system: string;
  /** Absent for an operation of a workload. */
  readonly source?: 'status check' | 'final read';
  readonly text: string;
  readonly count: number;
}

/**
 * The distinct errors that clients got during a failure, or in a run whose final read failed, the most telling first:
 * `db: certificate has expired (412 times)`. Empty for any other run.
 */
export const clientErrorLines = (report: Report): readonly string[] => errorsOf(report).map(lineOf);

/** A server's error that goes on for this share of a failure is more than a moment of a failover. */
const LEAST_COVERAGE = 0.25;

/**
 * Those errors that differ from the periods that went well. A TLS, DNS or login error is a cause, and so is a server's
 * own error that lasts. A timeout or a lost connection is only the outage again, and no error explains a loss.
 */
export function differingErrors(report: Report): Record<'causes' | 'symptoms', readonly string[]> {
  const failure = failureOf(report);
  if (failure?.periods.steady === undefined)
    return { causes: clientErrorLines(report), symptoms: [] };
  const { periods, good, unrecovered } = failure;
  const isLoss = periods.outages.every(({ loss }) => loss);
  const usual = usualIn(good, failedOperations, (one) => patternOf(one, report.history));
  const { causes = [], symptoms = [] } = Object.groupBy(errorsOf(report), (one) => {
    const kind = kindOf(one.text);
    // A read also fails because its node has not recovered.
    if (one.source === 'final read')
      return kind === 'access' || unrecovered.length === 0 ? 'causes' : 'symptoms';
    const before = usual.get(patternOf(one, report.history));
    if (isLoss || !differenceOf({ ...one, amount: one.count }, before, periods)) return 'ordinary';
    const lasts = kind === 'server' && coverageOf(one, periods) >= LEAST_COVERAGE;
    return kind === 'access' || lasts ? 'causes' : 'symptoms';
  });
  return { causes: causes.map(lineOf), symptoms: symptoms.map(lineOf) };
}

const known = new WeakMap<Report, readonly ClientError[]>();

const errorsOf = (report: Report): readonly ClientError[] =>
  known.getOrInsertComputed(report, findErrors);

function findErrors(report: Report): readonly ClientError[] {
  const { history, verdict } = report;
  const failure = failureOf(report);
  const reads = ofFinalReads(history);
  if (failure === undefined && (reads.length === 0 || verdict.kind === 'pass')) return [];
  const outages = joined((failure?.periods ?? periodsOf(history, [])).outages);
  const during = [...ofOperations(history, outages), ...ofStatusChecks(history, outages)].filter(
    ({ system }) => !failure?.unaffected.includes(system),
  );
  // Without a failure, the errors during the faults were within the limits.
  const all =
    failure === undefined
      ? merged([...ranked(reads), ...ranked(merged(during, history))], history)
      : ranked(merged([...during, ...reads], history));
  return all.filter(
    (one) =>
      kindOf(one.text) !== 'queued' || all.find(({ system }) => system === one.system) === one,
  );
}

const ofFinalReads = ({ header, events }: History): readonly ClientError[] =>
  events.of('final-read').flatMap(({ t, workload, error }) => {
    const system = header.workloads.find(({ name }) => name === workload)?.system ?? workload;
    return error === undefined
      ? []
      : { system, source: 'final read', text: textOf(error), count: 1, from: t, to: t };
  });

function* failedOperations({ header, events }: History) {
  for (const { name, system } of header.workloads)
    for (const { error, invokedAt, settledAt } of events.operations(name))
      if (error) yield { system, text: textOf(error), invokedAt, t: settledAt };
}

function ofOperations(history: History, outages: readonly Period[]): readonly ClientError[] {
  const during = failedOperations(history).filter(
    ({ t, invokedAt }) => invokedAt <= (outages[positionAt(outages, t)]?.to ?? -1),
  );
  return [...Map.groupBy(during, ({ system, text }) => `${system} ${text}`).values()].flatMap(
    (same) =>
      same[0] ? { ...same[0], count: same.length, from: same[0].t, to: same.at(-1)?.t ?? 0 } : [],
  );
}

/** Any other error of a status check only shows that a node is down, as most faults intend. */
const ofStatusChecks = ({ events }: History, outages: readonly Period[]): readonly ClientError[] =>
  [...events.of('observation').filter(({ error }) => error !== undefined)].flatMap(
    ({ t, system, error: text }) =>
      text !== undefined && kindOf(text) === 'access' && periodAt(outages, t)
        ? { system, source: 'status check', text, count: 1, from: t, to: t }
        : [],
  );

/** What our clients and waits put before the error that they got. */
const PREFACE =
  /^(?:no connection|not sent|no answer within \d+ ms|timed out after .*; last state): /;

function textOf({ code, message }: OperationError): string {
  const text = wordsOf(message).replace(PREFACE, '') || code;
  const [, status = ''] = /^HTTP_(\d+)$/.exec(code) ?? [];
  return text.includes(status) ? text : `status ${status}: ${text}`;
}

/** The same for all errors that differ only in numbers, keys, addresses or machines. */
const patternOf = (
  { system, text }: Pick<ClientError, 'system' | 'text'>,
  { header }: History,
): string =>
  `${system} ${text.replaceAll(/(?:status|returned) \d{3}\b|[\w.-]+/g, (word) =>
    /^\S*\d/.test(word) || header.topology.machines.includes(word) ? '#' : word,
  )}`;

/** One error for each pattern. Only its first source is counted. */
function merged(errors: readonly ClientError[], history: History): readonly ClientError[] {
  return [...Map.groupBy(errors, (one) => patternOf(one, history)).values()].map((variants) => {
    const own = variants.filter(({ source }) => source === variants[0]?.source);
    const usual = own.reduce((most, one) => (one.count > most.count ? one : most));
    const all = joined(own);
    const period = { from: all[0]?.from ?? 0, to: all.at(-1)?.to ?? 0 };
    return { ...usual, ...period, count: sum(own, ({ count }) => count) };
  });
}

const ranked = (errors: readonly ClientError[]): readonly ClientError[] =>
  errors.toSorted(
    (one, other) =>
      rankOf(one.text) - rankOf(other.text) ||
      Number('source' in one) - Number('source' in other) ||
      other.count - one.count,
  );

function lineOf({ system, source, text, count }: ClientError): string {
  const end = ` (${source === undefined && count === 1 ? 'once' : plural(count, source ?? 'time')})`;
  const start = `${system}: ${withoutSecrets(text).text}`.replaceAll(/\p{Cc}/gu, ' ');
  const room = LINE_LENGTH - end.length;
  return `${start.length > room ? `${start.slice(0, room - 1)}…` : start}${end}`;
}
