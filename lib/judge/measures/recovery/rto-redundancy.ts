import { roundToMicrosecond } from '../../../core/text/duration.ts';
import type { History } from '../../../history/events.ts';
import { finalPhaseIn } from '../../../history/events.ts';
import type { EventOf } from '../../../history/history.ts';
import { pollsBySystem, upTo } from '../../../history/polls.ts';
import { nameOf, rejectedNodesIn } from '../../verdict/down-nodes.ts';
import type { Finding, Measure } from '../../verdict/measure.ts';
import { missedWrites } from '../../verdict/stored-data.ts';
import { type InjectedFault, injectedFaults, subjectOf } from '../history/injections.ts';

/** The recovery time until the system could survive the same fault again. */
export const rtoRedundancy: Measure = {
  name: 'rto.redundancy',
  unit: 'ms',
  kind: 'timing',
  stalls: 'blur-until-recovered',
  meaning: 'from the fault until the system reports full redundancy again and keeps it',
  of: (history) => {
    const injections = injectedFaults(history);
    const systems = Map.groupBy(reports(history), ({ system }) => system);
    return [...systems].flatMap(([system, all]) =>
      injections.map((injection) => redundancyAfter(injection, system, all, history)),
    );
  },
};

/**
 * The time from the end of a fault to full redundancy, for a node that has missed a write step.
 * Unlike `rto.redundancy`, it excludes the duration of the fault, which depends on how fast this
 * host writes.
 */
export const rejoin: Measure = {
  name: 'rejoin',
  unit: 'ms',
  kind: 'timing',
  stalls: 'blur',
  meaning:
    'for a node that has missed a write step: from the end of its fault until full redundancy',
  of: (history) => {
    const missed = missedWrites(history).filter(({ isCovered }) => isCovered);
    if (missed.length === 0) return [];
    const faults = injectedFaults(history);
    return rtoRedundancy.of(history).flatMap((found): Finding | readonly Finding[] => {
      const { faultIndex, step, system } = found.subject;
      const fault = faults.find((one) => one.index === faultIndex && one.step === step);
      const isMissed = missed.some(
        ({ fault: { injection }, write }) =>
          injection.index === faultIndex &&
          injection.step === step &&
          write.settings['on'] === system,
      );
      if (fault === undefined || !isMissed) return [];
      const sinceEnd = (ms: number): number =>
        roundToMicrosecond(Math.max(0, fault.at + ms - fault.endsAt));
      if (found.status === 'known') return { ...found, value: sinceEnd(found.value) };
      return found.status === 'censored' ? { ...found, atLeast: sinceEnd(found.atLeast) } : found;
    });
  },
};

type Report = EventOf<'redundancy'> & { readonly position: number };

/**
 * The redundancy reports before the final phase, in which the harness itself restarts everything.
 */
function reports({ events }: History): readonly Report[] {
  const until = finalPhaseIn(events)?.t ?? Number.POSITIVE_INFINITY;
  return events
    .recorded('redundancy')
    .filter(({ event }) => event.t < until)
    .map(({ event, position }) => ({ ...event, position }));
}

function redundancyAfter(
  injection: InjectedFault,
  system: string,
  all: readonly Report[],
  history: History,
): Finding {
  const { stabilityMs } = history.header;
  const base = { subject: { ...subjectOf(injection), system }, note: '' };
  const resolutionAt = (t: number) =>
    roundToMicrosecond(pollGapBefore(t, system, history) + injection.uncertaintyMs);
  const evidence = [injection.evidence];
  const after = all.filter(({ t }) => t >= injection.from);
  const last = after.at(-1);
  if (last === undefined) {
    return {
      ...base,
      status: 'unknown',
      evidence,
      reason: 'the system did not report its redundancy after the fault',
    };
  }
  const first = after.findIndex(({ full }) => !full);
  const lost = after[first];
  const isOpen =
    injection.nextFrom === Number.POSITIVE_INFINITY && last.t < injection.at + stabilityMs;
  if (lost === undefined && isOpen) {
    const reason = `the recording ended less than ${stabilityMs} ms after the fault`;
    return { ...base, status: 'unknown', evidence, reason };
  }
  if (lost === undefined || lost.t >= injection.nextFrom) {
    const resolution = resolutionAt(last.t);
    return {
      ...base,
      status: 'known',
      value: 0,
      resolution,
      evidence,
      note: 'no loss of redundancy was observed',
    };
  }
  const back = firstStableReport(after.slice(first), stabilityMs);
  if (back === undefined) {
    const note = `last report${last.full ? `, full for less than ${stabilityMs} ms` : ''}: ${last.detail}`;
    const atLeast = last.t - injection.at;
    const rejected = rejectedNodesIn(history).find(({ rejectedBy }) => rejectedBy === system);
    return {
      ...base,
      status: 'censored',
      atLeast,
      resolution: resolutionAt(last.t),
      evidence: [...evidence, last.position],
      note,
      ...(rejected && {
        notApplicable: `${nameOf(rejected)} was rejected after its file was damaged`,
      }),
    };
  }
  return {
    ...base,
    status: 'known',
    value: roundToMicrosecond(Math.max(0, back.t - injection.at)),
    resolution: resolutionAt(back.t),
    evidence: [...evidence, lost.position, back.position],
    note: `while degraded: ${lost.detail}`,
  };
}

/**
 * How long before `t` a machine may already have been in the observed state. This is the longest
 * interval between the last two polls of any machine, including polls without a response.
 */
function pollGapBefore(t: number, system: string, { header, events }: History): number {
  const machines = pollsBySystem(events).get(system)?.byMachine.values() ?? [];
  const pauses = [...machines].map((polls) => {
    const [previous, latest] = upTo(polls, t).slice(-2);
    return previous === undefined || latest === undefined ? 0 : latest.t - previous.t;
  });
  return Math.max(header.observeEveryMs, ...pauses);
}

/**
 * The first report of full redundancy after which every report stays full for the whole stability
 * window.
 */
function firstStableReport(all: readonly Report[], stabilityMs: number): Report | undefined {
  let start: Report | undefined;
  for (const report of all) {
    if (!report.full) start = undefined;
    else if (start === undefined) start = report;
    if (start !== undefined && report.t - start.t >= stabilityMs) return start;
  }
  return undefined;
}
