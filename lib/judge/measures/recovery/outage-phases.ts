import { roundToMicrosecond } from '../../../core/text/duration.ts';
import { type History, memoizePerHistory, type Recorded } from '../../../history/events.ts';
import type { WorkloadFacts } from '../../../history/format/header.ts';
import type { EventOf } from '../../../history/history.ts';
import {
  LOGGED_PHASES,
  OUTAGE_PHASES,
  type OutagePhase,
  type Predicted,
} from '../../../history/outage-records.ts';
import type { Known, Subject } from '../../verdict/measure.ts';
import type { Report } from '../../verdict/report.ts';
import { type InjectedFault, injectedFaults } from '../history/injections.ts';
import { firstDueFrom, probesAffectedAt, probesOf } from '../history/probes.ts';
import { failoverTimes } from './rto.ts';

/** The outage that counts from a fault, split into phases that add up to its length. */
export interface SplitOutage {
  readonly subject: Subject;
  readonly outageMs: number;
  /**
   * The last to finish of the recoveries that the clients wait for. Undefined if none was observed.
   */
  readonly way: string | undefined;
  /** All five phases, in order. */
  readonly phases: readonly SplitPhase[];
  readonly predicted: Predicted | undefined;
}

/** The time of a phase that was not observed counts towards the next observed phase. */
export type SplitPhase = { readonly phase: OutagePhase; readonly status: 'not seen' } | SeenPhase;

export interface SeenPhase {
  readonly phase: OutagePhase;
  readonly status: 'seen';
  readonly ms: number;
  /** The time since the fault. */
  readonly endsAtMs: number;
  readonly resolutionMs: number;
  /** The position in the history of the event that marks the end of the phase. */
  readonly evidence: number;
}

interface End {
  readonly phase: OutagePhase;
  readonly t: number;
  readonly evidence: number;
}

/**
 * A log line is timestamped when it reaches the harness. This is its delay on the way through
 * Docker.
 */
const LOG_DELAY_MS = 20;

/** Splits every failover that has ended into phases, using the log lines and responses within it. */
export const outagePhases = ({ history }: Report): readonly SplitOutage[] => splitOutages(history);

const splitOutages = memoizePerHistory((history): readonly SplitOutage[] => {
  const injections = injectedFaults(history);
  return failoverTimes(history).flatMap((finding) => {
    const { subject } = finding;
    const injection = injections.find(
      ({ index, step }) => index === subject.faultIndex && step === subject.step,
    );
    const workload = history.header.workloads.find(({ name }) => name === subject.workload);
    if (finding.status !== 'known' || finding.value === 0) return [];
    return injection && workload ? split(history, finding, injection, workload) : [];
  });
});

const linesWithSigns = memoizePerHistory(({ events }) =>
  events.recorded('log').filter(({ event }) => event.signs !== undefined),
);

function split(
  history: History,
  rto: Known,
  injection: InjectedFault,
  workload: WorkloadFacts,
): SplitOutage {
  const { subject, value: outageMs, resolution } = rto;
  const evidence = rto.evidence.at(-1) ?? injection.evidence;
  const back = { phase: 'clients back', t: history.events.at(evidence)?.t ?? 0, evidence } as const;
  const begin = back.t - outageMs;
  const { way, ends } = slowestRecovery(history, {
    injection,
    system: workload.system,
    begin,
    end: back.t,
  });
  const served = firstSuccess(history, workload, {
    injection,
    after: ends.at(-1)?.t ?? begin,
    back,
  });
  const seen = [...ends, served, back];
  const phases = OUTAGE_PHASES.map((phase): SplitPhase => {
    const index = seen.findIndex((end) => end.phase === phase);
    const end = seen[index];
    if (end === undefined) return { phase, status: 'not seen' };
    // If there are log lines, each phase before full recovery (`clients back`) begins or ends with
    // one.
    const blurMs = ends.length > 0 && end !== back ? LOG_DELAY_MS + stallNear(history, end.t) : 0;
    return {
      phase,
      status: 'seen',
      evidence: end.evidence,
      ms: roundToMicrosecond(end.t - (seen[index - 1]?.t ?? begin)),
      endsAtMs: roundToMicrosecond(end.t - begin),
      resolutionMs: roundToMicrosecond(
        blurMs + (index < ends.length ? injection.uncertaintyMs : resolution),
      ),
    };
  });
  const predicted = history.header.predicted?.find(
    (one) => one.faultIndex === injection.index && one.workload === workload.name,
  );
  return { subject, outageMs, way, phases, predicted };
}

interface Span {
  readonly injection: InjectedFault;
  readonly system: string;
  readonly begin: number;
  readonly end: number;
}

/** Several recoveries can run in parallel. Clients waited for the one that finished last. */
function slowestRecovery(
  history: History,
  { injection, system, begin, end }: Span,
): { readonly way: string | undefined; readonly ends: readonly End[] } {
  const targets = machinesHitBy(history, injection);
  // A line logged after the next fault may be about that fault. A response may arrive before the
  // line that announces it.
  const until = Math.min(end + LOG_DELAY_MS, injection.nextFrom);
  const signs = linesWithSigns(history)
    .filter(({ event }) => event.t >= begin && event.t <= until && !targets.includes(event.machine))
    .flatMap((line) => (line.event.signs ?? []).map((sign) => ({ ...sign, line })))
    .filter(({ holdsUp }) => holdsUp.includes(system));
  const ways = [...Map.groupBy(signs, ({ way }) => way)].map(([way, own]) => ({
    way,
    ends: inOrder(own).map((one) => ({ ...one, t: Math.min(one.t, end) })),
  }));
  const endOf = ({ ends }: { readonly ends: readonly End[] }) => ends.at(-1)?.t ?? begin;
  return (
    ways.toSorted((one, other) => endOf(other) - endOf(one))[0] ?? { way: undefined, ends: [] }
  );
}

/**
 * The machines that the fault hit. The log of an isolated or frozen machine does not show the
 * recovery of the others.
 */
function machinesHitBy(
  { events, header }: History,
  { index, step }: InjectedFault,
): readonly string[] {
  const { machines = [], services } =
    events.of('injection').find((one) => one.index === index && one.step === step) ?? {};
  return services === undefined && machines.length < header.topology.machines.length
    ? machines
    : [];
}

/** For each phase, the first log line that does not come before the end of the previous phase. */
function inOrder(
  signs: readonly { readonly ends: OutagePhase; readonly line: Recorded<EventOf<'log'>> }[],
): readonly End[] {
  const ends: End[] = [];
  for (const phase of LOGGED_PHASES) {
    const from = ends.at(-1)?.evidence ?? 0;
    const { line } = signs.find((one) => one.ends === phase && one.line.position >= from) ?? {};
    if (line !== undefined) ends.push({ phase, t: line.event.t, evidence: line.position });
  }
  return ends;
}

/** The first successful operation, however late, after both `after` and the first bad probe. */
function firstSuccess(
  history: History,
  workload: WorkloadFacts,
  {
    injection,
    after,
    back,
  }: { readonly injection: InjectedFault; readonly after: number; readonly back: End },
): End {
  const probes = probesAffectedAt(probesOf(history, workload), injection.from);
  const since = Math.max(after, probes.find(({ good }) => !good)?.settledAt ?? after);
  const { t, evidence } = probes
    .slice(0, firstDueFrom(probes, back.t))
    .filter(({ outcome, settledAt }) => outcome === 'ok' && settledAt >= since)
    .map(({ settledAt, settled }) => ({ t: settledAt, evidence: settled }))
    .reduce<Omit<End, 'phase'>>((first, one) => (one.t < first.t ? one : first), back);
  return { phase: 'served', t, evidence };
}

/** The longest stall of the harness itself in the second that contains `t`. */
const stallNear = ({ events }: History, t: number): number =>
  events.of('harness').find((sample) => sample.t >= t)?.loopDelayMaxMs ?? 0;
