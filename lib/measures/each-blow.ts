import type { History, WorkloadFacts } from '../core/history.ts';
import type { Finding, Subject } from '../core/measure.ts';
import { askedSpans, within } from './asked.ts';
import { type FallenBlow, fallenBlows, subjectOf } from './blows.ts';
import { neverAsked, type Probe, probesOf } from './probes.ts';

/**
 * Runs a measure for each combination of workload and fault. The measure may return several
 * findings.
 */
export function eachBlow(
  history: History,
  measure: (
    blow: FallenBlow,
    workload: WorkloadFacts,
    probes: readonly Probe[],
  ) => Finding | readonly Finding[],
  workloads: readonly WorkloadFacts[] = history.header.workloads,
): readonly Finding[] {
  const blows = fallenBlows(history);
  return workloads.flatMap((workload) => {
    const probes = probesOf(history, workload);
    const spans = askedSpans(history, workload.name);
    return blows.flatMap((blow) => {
      const subject = { ...subjectOf(blow), workload: workload.name };
      if (probes.length === 0) return neverAsked(subject);
      const asked = spans.find(({ from, until }) => from <= blow.from && blow.at < until);
      if (asked === undefined) return notAskedThen(subject, blow);
      // If the load stopped before the next fault, there are no probes up to it, so that fault
      // proves no recovery.
      const nextFrom = asked.until < blow.nextFrom ? Number.POSITIVE_INFINITY : blow.nextFrom;
      return measure({ ...blow, nextFrom }, workload, within(probes, asked));
    });
  });
}

const notAskedThen = (subject: Subject, { evidence }: FallenBlow): Finding => ({
  status: 'unknown',
  subject,
  evidence: [evidence],
  note: '',
  reason: 'the workload was not running when the fault was injected',
});
