import type { WorkloadFacts } from '../../core/history/history.ts';
import { formatMs } from '../../core/text/duration.ts';
import type { Finding } from '../../core/verdict/measure.ts';
import type { Report } from '../../core/verdict/report.ts';
import { findingsOf, limitOf, shownFinding, worstOf } from '../facts/findings.ts';
import { listed, operationWords } from './wording.ts';

/** The downtime of a run's services, as sentences without a full stop. Bad news comes first. */
export function downtimeSentences(report: Report): readonly string[] {
  const { header, events } = report.history;
  if (events.of('injected').length === 0) return [];
  const services = header.workloads.map((workload) => downtimeOf(report, workload));
  const [only] = services;
  if (only === undefined || services.length > 1) return manyServices(services);
  return duringUpgrade(report, only) ?? lateOutage(report, only) ?? oneService(only);
}

/** A rolling upgrade restarts one node after another, and clients are served in between. Its RTO spans all of that. */
function duringUpgrade(
  report: Report,
  { workload, findings, worst, limitMs }: Downtime,
): readonly string[] | undefined {
  const isUpgrade = report.history.header.schedule[worst?.subject.blow ?? -1]?.fault === 'upgrade';
  const longest = worstOf(findingsOf(report, 'longest-outage'));
  const isKnown = findings.every(({ status }) => status === 'known');
  if (
    !isUpgrade ||
    !isKnown ||
    worst?.status !== 'known' ||
    longest?.status !== 'known' ||
    worst.value === 0
  )
    return undefined;
  return [
    `The longest outage of ${operationWords(workload.vocabulary)} was ${formatMs(longest.value)}`,
    `The last outage of the upgrade ended ${formatMs(worst.value)} after its start${limitNote(limitMs)}`,
  ];
}

/** Probes and timeouts explain a smaller difference between an outage and its RTO. */
const LATE_MS = 2_000;

/** The RTO counts from the fault. If the only outage began much later, the service was up for part of it. */
function lateOutage(
  report: Report,
  { workload, findings, worst, limitMs }: Downtime,
): readonly string[] | undefined {
  const [count] = findingsOf(report, 'outages');
  const [outage] = findingsOf(report, 'longest-outage');
  if (findings.length !== 1 || count?.status !== 'known' || count.value !== 1) return undefined;
  if (worst?.status !== 'known' || outage?.status !== 'known') return undefined;
  if (outage.value === 0 || worst.value - outage.value < LATE_MS) return undefined;
  const down = measured(operationWords(workload.vocabulary), outage, 1);
  return [`${down}, until ${formatMs(worst.value)} after the fault${limitNote(limitMs)}`];
}

const limitNote = (limitMs: number | undefined): string =>
  limitMs === undefined ? '' : ` (RTO limit ${formatMs(limitMs)})`;

interface Downtime {
  readonly workload: WorkloadFacts;
  /** One for each fault. */
  readonly findings: readonly Finding[];

  readonly worst: Finding | undefined;
  readonly limitMs: number | undefined;
}

function downtimeOf(report: Report, workload: WorkloadFacts): Downtime {
  const findings = findingsOf(report, 'rto.all').filter(
    ({ subject }) => subject.workload === workload.name,
  );
  const worst = shownFinding(report, 'rto.all', findings);
  return { workload, findings, worst, limitMs: worst && limitOf(report, 'rto.all', worst) };
}

function oneService({ workload, findings, worst, limitMs }: Downtime): readonly string[] {
  const what = operationWords(workload.vocabulary);
  if (worst === undefined) return [`The downtime of ${what} is unknown`];
  if (worst.status !== 'unknown') return [measured(what, worst, findings.length, limitMs)];
  const known = findings.filter(({ status }) => status !== 'unknown');
  const longest = worstOf(known);
  if (longest === undefined || longest.status === 'unknown') {
    return [`The downtime of ${what} is unknown: ${worst.reason}`];
  }
  const part = `${findings.length - known.length} of ${findings.length} faults`;
  return [
    `The downtime of ${what} is unknown for ${part}: ${worst.reason}`,
    `${measured(what, longest, known.length)} after the other ${known.length === 1 ? 'fault' : 'faults'}`,
  ];
}

function measured(
  what: string,
  finding: Exclude<Finding, { status: 'unknown' }>,
  faults: number,
  limitMs?: number,
): string {
  const subject = `${what.charAt(0).toUpperCase()}${what.slice(1)}`;
  if (finding.status === 'censored') {
    if (finding.isHealedFirst)
      return `${subject} were down for ${formatMs(finding.atLeast)}, until after the fault had ended${limitNote(limitMs)}`;
    return `${subject} were still down when the recording ended, ${formatMs(finding.atLeast)} later`;
  }
  if (finding.value === 0) return `${subject} had no downtime`;
  const isWorst = faults > 1 && finding.value <= (limitMs ?? finding.value);
  return `${subject} were down for ${isWorst ? 'up to ' : ''}${formatMs(finding.value)}${limitNote(limitMs)}`;
}

function manyServices(services: readonly Downtime[]): readonly string[] {
  const named = (status: Finding['status'] | undefined): readonly string[] =>
    services.filter(({ worst }) => worst?.status === status).map(({ workload }) => workload.name);
  const known = services.flatMap(({ workload: { name }, worst, limitMs }) =>
    worst?.status === 'known' ? [{ name, ms: worst.value, limitMs }] : [],
  );
  const late = known.filter(({ ms, limitMs }) => limitMs !== undefined && ms > limitMs);
  const waited = services.flatMap(({ workload, worst }) =>
    worst?.status === 'censored' && worst.isHealedFirst ? workload.name : [],
  );
  const [down, unknown] = [
    named('censored').filter((name) => !waited.includes(name)),
    [...named('unknown'), ...named(undefined)],
  ];
  return [
    ...late.map(
      ({ name, ms, limitMs = 0 }) =>
        `The service "${name}" was down for ${formatMs(ms)} (RTO limit ${formatMs(limitMs)})`,
    ),
    ...(down.length === 0 ? [] : [`Still down when the recording ended: ${listed(down)}`]),
    ...(waited.length === 0 ? [] : [`Down until after the fault had ended: ${listed(waited)}`]),
    ...(unknown.length === 0 ? [] : [`The downtime of ${listed(unknown)} is unknown`]),
    ...recovered(
      known.filter((service) => !late.includes(service)),
      services.length,
    ),
  ];
}

interface Recovered {
  readonly name: string;
  readonly ms: number;
  readonly limitMs: number | undefined;
}

/** `All 7 services recovered within their limits; the slowest was "messages" (RTO 10.06 s)`. */
function recovered(services: readonly Recovered[], total: number): readonly string[] {
  const [slowest] = services.toSorted((one, other) => other.ms - one.ms);
  if (slowest === undefined) return [];
  const { length } = services;
  const all = length === 2 ? 'Both services' : `All ${length} services`;
  const others = length === 1 ? `The service "${slowest.name}"` : `The other ${length} services`;
  const subject = length === total ? all : others;
  if (slowest.ms === 0) return [`${subject} had no downtime`];
  if (length === 1) return [`${subject} recovered in ${formatMs(slowest.ms)}`];
  const haveLimits = services.every(({ limitMs }) => limitMs !== undefined);
  return [
    `${subject} ${haveLimits ? 'recovered within their limits' : length === total ? 'recovered' : 'exceeded no limit'}; the slowest was "${slowest.name}" (RTO ${formatMs(slowest.ms)})`,
  ];
}
