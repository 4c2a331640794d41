import type { History } from '../../../core/history/events.ts';
import type { WorkloadFacts } from '../../../core/history/format/header.ts';
import { roundToMicrosecond } from '../../../core/text/duration.ts';
import { failoverFault } from '../../../core/verdict/fault-reach.ts';
import { afterEntry } from '../../../core/verdict/format-subject.ts';
import type { Finding, Measure } from '../../../core/verdict/measure.ts';
import { eachFault } from '../history/each-fault.ts';
import { type InjectedFault, subjectOf } from '../history/injections.ts';
import type { Probe } from '../history/probes.ts';
import { type Outage, outageAfter } from './find-outage.ts';

/** The recovery time (RTO) until every client is served again. */
export const rtoAll: Measure = {
  name: 'rto.all',
  unit: 'ms',
  kind: 'timing',
  stalls: 'blur-until-recovered',
  meaning: 'recovery time (RTO): from the fault until every client is served reliably again',
  of: (history) =>
    eachFault(history, (injection, workload, probes) => {
      const outage = outageAfter(injection, probes, thresholdsOf(history, workload));
      return finding(outage, { history, injection, workload }, workload.intervalMs);
    }),
};

/** The recovery time (RTO) until the first client is served again. */
export const rtoAny: Measure = {
  name: 'rto.any',
  unit: 'ms',
  kind: 'timing',
  stalls: 'blur-until-recovered',
  meaning: 'recovery time (RTO): from the fault until the first client is served reliably again',
  of: (history) =>
    eachFault(history, (injection, workload, probes) => {
      const clients = Map.groupBy(probes, ({ clientIndex }) => clientIndex);
      const perClient = [...clients.values()].map((client) =>
        finding(
          outageAfter(injection, client, thresholdsOf(history, workload)),
          { history, injection, workload },
          workload.intervalMs * workload.lanes,
        ),
      );
      return perClient.reduce(sooner);
    }),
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
    eachFault(
      history,
      (injection, workload, probes) => {
        const calls = Map.groupBy(
          probes.filter(({ f }) => f === 'call'),
          ({ clientIndex }) => serverOf(workload, clientIndex),
        );
        return [...calls]
          .toSorted(([one], [other]) => one.localeCompare(other))
          .map(([machine, own]): Finding => {
            const outage = outageAfter(injection, own, thresholdsOf(history, workload));
            const found = finding(
              outage,
              { history, injection, workload },
              workload.intervalMs * calls.size,
            );
            return { ...found, subject: { ...found.subject, machine } };
          });
      },
      history.header.workloads.filter(({ vocabulary: dataModel }) => dataModel === 'rpc'),
    ),
};

/** Clients are distributed evenly over the servers. Each client calls one server. */
function serverOf({ machines = [] }: WorkloadFacts, client: number): string {
  return machines[client % machines.length] ?? `server ${client}`;
}

const thresholdsOf = ({ header: { stabilityMs } }: History, { deadlineMs }: WorkloadFacts) => ({
  stabilityMs,
  deadlineMs,
});

interface Measured {
  readonly history: History;
  readonly injection: InjectedFault;
  readonly workload: WorkloadFacts;
}

function finding(
  outage: Outage,
  { history, injection, workload }: Measured,
  probeIntervalMs: number,
): Finding {
  const subject = { ...subjectOf(injection), workload: workload.name };
  const late = outage.kind === 'recovered' ? startedLateMs(outage.until) : 0;
  const resolution = roundToMicrosecond(probeIntervalMs + injection.uncertaintyMs + late);
  const base = { subject, evidence: [injection.evidence], note: '' };
  switch (outage.kind) {
    case 'none':
      return { ...base, status: 'known', value: 0, resolution, note: 'no downtime observed' };
    case 'unseen':
      return { ...base, status: 'unknown', reason: outage.reason };
    case 'lasting':
      return {
        ...base,
        status: 'censored',
        atLeast: roundToMicrosecond(outage.recordedMs),
        resolution,
        evidence: [injection.evidence, outage.from.settled],
        note: 'not recovered when the recording ended',
      };
    case 'recovered': {
      const ms = roundToMicrosecond(outage.rtoMs);
      const found = { subject, resolution, evidence: [injection.evidence, ...evidenceOf(outage)] };
      const note = `operations failed or were slow between ${seconds(Math.max(0, outage.from.due - injection.at))} and ${seconds(outage.rtoMs)} ${afterEntry(subject, history)}`;
      const healedAt = failoverFault(history, workload, subject)?.until ?? Number.POSITIVE_INFINITY;
      if (healedAt < outage.from.due || outage.until.settledAt < healedAt)
        return { ...found, status: 'known', value: ms, note };
      return {
        ...found,
        status: 'censored',
        atLeast: ms,
        isHealedFirst: true,
        note: `${note}, which ended after ${seconds(healedAt - injection.at)}`,
      };
    }
  }
}

const evidenceOf = ({ from, last, until }: Extract<Outage, { kind: 'recovered' }>) => [
  ...new Set([from.settled, last.settled, until.settled]),
];

/** The harness's own delay in starting the probe. It makes the recovery seem later by that much. */
const startedLateMs = ({ invokedAt, due }: Probe): number => Math.max(0, invokedAt - due);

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

const seconds = (ms: number): string => `${(ms / 1_000).toFixed(2)} s`;
