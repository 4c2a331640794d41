import type { History } from '../../../core/history/events.ts';
import type { WorkloadFacts } from '../../../core/history/format/header.ts';
import type { Finding, Subject } from '../../../core/verdict/measure.ts';
import { type InjectedFault, injectedFaults, subjectOf } from './injections.ts';
import { loadPeriods, probesDueIn } from './load-periods.ts';
import { noOperations, type Probe, probesOf } from './probes.ts';

/**
 * Runs a measure for each combination of workload and fault. The measure may return several
 * findings.
 */
export function eachFault(
  history: History,
  measure: (
    injection: InjectedFault,
    workload: WorkloadFacts,
    probes: readonly Probe[],
  ) => Finding | readonly Finding[],
  workloads: readonly WorkloadFacts[] = history.header.workloads,
): readonly Finding[] {
  const injections = injectedFaults(history);
  return workloads.flatMap((workload) => {
    const probes = probesOf(history, workload);
    const spans = loadPeriods(history, workload.name);
    return injections.flatMap((injection) => {
      const subject = { ...subjectOf(injection), workload: workload.name };
      if (probes.length === 0) return noOperations(subject);
      const asked = spans.find(({ from, until }) => from <= injection.from && injection.at < until);
      if (asked === undefined) return workloadNotRunning(subject, injection);
      // If the load stopped before the next fault, there are no probes up to it, so that fault
      // proves no recovery.
      const nextFrom =
        asked.until < injection.nextFrom ? Number.POSITIVE_INFINITY : injection.nextFrom;
      return measure({ ...injection, nextFrom }, workload, probesDueIn(probes, asked));
    });
  });
}

const workloadNotRunning = (subject: Subject, { evidence }: InjectedFault): Finding => ({
  status: 'unknown',
  subject,
  evidence: [evidence],
  note: '',
  reason: 'the workload was not running when the fault was injected',
});
