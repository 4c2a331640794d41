import type { Sequence } from '../../../core/sequence.ts';
import type { History } from '../../../history/events.ts';
import type { WorkloadFacts } from '../../../history/format/header.ts';
import { intervalAt, runningPeriods } from '../../../history/load-changes.ts';
import type { Finding, Subject } from '../../verdict/measure.ts';
import { type InjectedFault, injectedFaults, subjectOf } from './injections.ts';
import { loadPeriods, noOperations, type Probe, probesDueIn, probesOf } from './probes.ts';

/**
 * Runs a measure for each combination of workload and fault. The measure may return several
 * findings.
 */
export function eachFault(
  history: History,
  measure: (
    injection: InjectedFault,
    workload: WorkloadFacts,
    probes: Sequence<Probe>,
  ) => Finding | readonly Finding[],
  { workloads = history.header.workloads, injections = injectedFaults(history) } = {},
): readonly Finding[] {
  return workloads.flatMap((workload) => {
    const probes = probesOf(history, workload);
    const spans = loadPeriods(history, workload.name).map((one) => ({
      ...one,
      own: probesDueIn(probes, one),
    }));
    return injections.flatMap((injection) => {
      const subject = { ...subjectOf(injection), workload: workload.name };
      if (probes.length === 0) return noOperations(subject);
      const asked = spans.find(({ from, until }) => from <= injection.from && injection.at < until);
      const isOptional = (): boolean =>
        injection.changesLoad || isLoaded(history, workload, injection);
      if (asked === undefined) return isOptional() ? [] : workloadNotRunning(subject, injection);
      const { own } = asked;
      const intervalMs = intervalAt(history, workload, injection.at, injection.endsAt);
      if (
        !injection.changesLoad &&
        intervalMs > Math.max(workload.intervalMs, history.header.stabilityMs)
      )
        return asLowerBounds(
          measure(injection, workload, own),
          'a step had set the rate too low to show an outage',
        );
      if (asked.until >= injection.nextFrom) return measure(injection, workload, own);
      if (isOptional()) return measure({ ...injection, nextFrom: asked.until }, workload, own);
      // The load stopped before the next fault, so reaching that fault does not show a recovery.
      const found = measure({ ...injection, nextFrom: Number.POSITIVE_INFINITY }, workload, own);
      return asLowerBounds(
        found,
        'the workload was stopped too early to show what followed the end of the fault',
      );
    });
  });
}

/**
 * Whether any workload of the same system ran from a fault until a stability window after its end,
 * when a failback may follow.
 */
function isLoaded(history: History, { system }: WorkloadFacts, injection: InjectedFault): boolean {
  const { workloads, stabilityMs } = history.header;
  return workloads
    .filter((one) => one.system === system)
    .flatMap(({ name }) => runningPeriods(history, name))
    .some(({ from, until }) => from <= injection.from && until >= injection.endsAt + stabilityMs);
}

const asLowerBounds = (found: Finding | readonly Finding[], missing: string): readonly Finding[] =>
  [found].flat().map((finding) => {
    if (finding.status !== 'known') return finding;
    const { value: atLeast, ...rest } = finding;
    return { ...rest, status: 'censored', atLeast, missing };
  });

const workloadNotRunning = (subject: Subject, { evidence }: InjectedFault): Finding => ({
  status: 'unknown',
  subject,
  evidence: [evidence],
  note: '',
  reason: 'the workload was not running when the fault was injected',
});
