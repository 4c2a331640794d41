import { groupedBy } from '../../../core/sequence.ts';
import { roundToMicrosecond } from '../../../core/text/duration.ts';
import type { History } from '../../../history/events.ts';
import type { WorkloadFacts } from '../../../history/format/header.ts';
import { consumerPauses, intervalAt } from '../../../history/load-changes.ts';
import { isReceive } from '../../../model/scenario/workload.ts';
import type { Finding, Measure } from '../../verdict/measure.ts';
import { eachFault } from '../history/each-fault.ts';
import { injectedFaults, subjectOf } from '../history/injections.ts';
import { type Probe, probesOf } from '../history/probes.ts';
import { type Outage, outagesOfWorkload, outagesWithCauses } from './outage-causes.ts';
import { type Measured, outagesAfter, rtoFinding } from './rto-finding.ts';

/** The recovery time (RTO) until every client is served again. */
export const rtoAll: Measure = {
  name: 'rto.all',
  unit: 'ms',
  kind: 'timing',
  stalls: 'blur-until-recovered',
  meaning: 'recovery time (RTO): from the fault until every client is served reliably again',
  of: (history) => history.header.workloads.flatMap((workload) => recoveryTimes(history, workload)),
};

/**
 * Like `rto.all`, but only for the outage that is measured from each fault: the failover. Phases
 * and predictions describe that outage.
 */
export const failoverTimes = (history: History): readonly Finding[] =>
  history.header.workloads.flatMap((workload) =>
    recoveryTimes(history, workload, { counts: ({ isFromCause }) => isFromCause }),
  );

/** The recovery time (RTO) until the first client is served again. */
export const rtoAny: Measure = {
  name: 'rto.any',
  unit: 'ms',
  kind: 'timing',
  stalls: 'blur-until-recovered',
  meaning: 'recovery time (RTO): from the fault until the first client is served reliably again',
  of: (history) =>
    history.header.workloads.flatMap((workload) =>
      recoveryTimes(history, workload, {
        sequenceOf: ({ clientIndex }) => String(clientIndex),
        intervalsOf: () => workload.lanes,
        combine: (clients) => [[...clients.values()].reduce(sooner)],
      }),
    ),
};

/** The recovery time (RTO) of each RPC server, until it responds to calls again. */
export const rtoServers: Measure = {
  name: 'rto.servers',
  unit: 'ms',
  kind: 'timing',
  stalls: 'blur-until-recovered',
  meaning:
    'recovery time (RTO) per server: from the fault until it responds to calls reliably again',
  of: (history) =>
    history.header.workloads
      .filter(({ vocabulary: dataModel }) => dataModel === 'rpc')
      .flatMap((workload) =>
        recoveryTimes(history, workload, {
          sequenceOf: ({ f, clientIndex }) =>
            f === 'call' ? serverOf(workload, clientIndex) : undefined,
          combine: (servers) =>
            [...servers]
              .toSorted(([one], [other]) => one.localeCompare(other))
              .map(([machine, found]) => ({ ...found, subject: { ...found.subject, machine } })),
        }),
      ),
};

/** Clients are distributed evenly over the servers. Each client calls one server. */
function serverOf({ machines = [] }: WorkloadFacts, client: number): string {
  return machines[client % machines.length] ?? `server ${client}`;
}

interface RecoveryOptions {
  /**
   * The sequence in which a probe is measured, or undefined to ignore it. By default, all probes
   * form one sequence.
   */
  readonly sequenceOf?: (probe: Probe) => string | undefined;
  /**
   * How many of the workload's intervals lie between two probes of one sequence, given the number
   * of sequences.
   */
  readonly intervalsOf?: (sequences: number) => number;
  /** Combines the findings of all sequences into the findings of a fault. */
  readonly combine?: (found: ReadonlyMap<string, Finding>) => readonly Finding[];
  readonly counts?: (outage: Outage) => boolean;
}

function recoveryTimes(
  history: History,
  workload: WorkloadFacts,
  {
    sequenceOf = () => 'all',
    intervalsOf = (sequences) => sequences,
    combine = (found) => [...found.values()],
    counts = () => true,
  }: RecoveryOptions = {},
): readonly Finding[] {
  const sequences = [...groupedBy(probesOf(history, workload), sequenceOf)].flatMap(
    ([name, probes]) =>
      name === undefined
        ? []
        : {
            name,
            isConsumer: probes.every(isReceive),
            all:
              probes === probesOf(history, workload)
                ? outagesOfWorkload(history, workload)
                : outagesWithCauses(history, workload, probes),
          },
  );
  const intervalMs: Measured['intervalMs'] = (from, until) =>
    intervalAt(history, workload, from, until) * intervalsOf(sequences.length);
  const pauses = consumerPauses(history, workload.name);
  // Unlike the entries that `eachFault` passes, these keep their next fault even if the load paused
  // before it, because the outages cover the whole run.
  const entries = new Map(injectedFaults(history).map((one) => [one.evidence, one]));
  return eachFault(
    history,
    (injection, _, probes) => {
      const measured = { history, injection, workload, intervalMs };
      const found = sequences.map(({ name, isConsumer, all }): [string, Finding] => {
        const entry = entries.get(injection.evidence) ?? injection;
        const outages = outagesAfter(entry, workload, all).filter(counts);
        if (
          isConsumer &&
          pauses.some(({ from, until }) => from < entry.nextFrom && until > entry.from)
        )
          return [name, consumersStopped(measured)];
        const last = probes.findLast((probe) => sequenceOf(probe) === name);
        return [
          name,
          outages.length > 0 ? rtoFinding(measured, outages) : withoutOutage(measured, last),
        ];
      });
      return combine(new Map(found));
    },
    { workloads: [workload] },
  );
}

/**
 * The finding for a fault without an outage. It is 0 if the probes went on until the next fault or
 * for the stability window, and otherwise unknown.
 */
function withoutOutage(
  { history, injection, workload, intervalMs }: Measured,
  last: Probe | undefined,
): Finding {
  const { stabilityMs } = history.header;
  const subject = { ...subjectOf(injection), workload: workload.name };
  const base = { subject, evidence: [injection.evidence] };
  if (last && (last.due >= injection.at + stabilityMs || Number.isFinite(injection.nextFrom))) {
    const resolution = roundToMicrosecond(
      intervalMs(injection.at, injection.endsAt) + injection.uncertaintyMs,
    );
    return { ...base, status: 'known', value: 0, resolution, note: 'no downtime observed' };
  }
  const reason = `the recording ended less than ${stabilityMs} ms after the fault`;
  return { ...base, status: 'unknown', note: '', reason };
}

const consumersStopped = ({ injection, workload }: Measured): Finding => ({
  status: 'unknown',
  subject: { ...subjectOf(injection), workload: workload.name },
  evidence: [injection.evidence],
  note: '',
  reason: 'the consumers were stopped',
});

/** Picks the earlier recovery of two clients. An unknown finding ranks last. */
function sooner(one: Finding, other: Finding): Finding {
  return rank(other) < rank(one) ? other : one;
}

function rank(finding: Finding): number {
  switch (finding.status) {
    case 'known':
      return finding.value;
    case 'censored':
      return (finding.isHealedFirst ? 1e11 : 1e12) + finding.atLeast;
    case 'unknown':
      return Number.POSITIVE_INFINITY;
  }
}
