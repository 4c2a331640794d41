import { sum } from '../../../core/lists.ts';
import { roundToMicrosecond } from '../../../core/text/duration.ts';
import { shortList } from '../../../core/text/wording.ts';
import type { History } from '../../../history/events.ts';
import type { WorkloadFacts } from '../../../history/format/header.ts';
import { failoverFault } from '../../verdict/fault-reach.ts';
import { afterEntry } from '../../verdict/format-subject.ts';
import { heldStepsIn } from '../../verdict/gaps/of-finding.ts';
import type { Finding } from '../../verdict/measure.ts';
import { type InjectedFault, subjectOf } from '../history/injections.ts';
import type { Probe } from '../history/probes.ts';
import { effectiveAt, isWithinDeadline, type Outage } from './outage-causes.ts';

/** What one recovery time is about. */
export interface Measured {
  readonly history: History;
  readonly injection: InjectedFault;
  readonly workload: WorkloadFacts;
  /** The longest interval between the probes that it is measured with, from one time to another. */
  readonly intervalMs: (from: number, until?: number) => number;
}

/**
 * The outages that a fault caused, and those with other causes that began before the next fault.
 * The fault may have contributed to the latter, but only from its injection on.
 */
export function outagesAfter(
  injection: InjectedFault,
  workload: WorkloadFacts,
  all: readonly Outage[],
): readonly Outage[] {
  return all.flatMap((outage) => {
    if (outage.cause.evidence === injection.evidence) return outage;
    if (isWithinDeadline(outage.from, injection.nextFrom, workload.deadlineMs)) return [];
    if (outage.settledBy <= injection.from) return [];
    const from = outage.bad.find(({ settledAt }) => settledAt > injection.from);
    if (from === undefined) return [];
    const at = effectiveAt(injection, from);
    const start = Math.max(outage.start, at);
    return { ...outage, from, start, end: Math.max(start, outage.end), isFromCause: start === at };
  });
}

/** The recovery time for the outages after a fault. There must be at least one. */
export function rtoFinding(measured: Measured, all: readonly Outage[]): Finding {
  const { history, injection, workload, intervalMs } = measured;
  const subject = { ...subjectOf(injection), workload: workload.name };
  const counted = worstGroup(measured, all);
  const outages = all.map((one) => counted.find(({ from }) => from === one.from) ?? one);
  const open = outages.filter(({ until }) => until === undefined);
  const ms = lengthOf(counted);
  // The beginning of an outage is only as exact as a probe, unless it is the fault itself.
  const blurOf = ({ isFromCause, from, bad, until, end }: Outage): number =>
    (isFromCause
      ? injection.uncertaintyMs
      : intervalMs(from.due - intervalMs(from.due), from.due)) +
    intervalMs(bad.at(-1)?.due ?? end, until?.due) +
    startedLateMs(until);
  const found = {
    subject,
    resolution: roundToMicrosecond(sum(counted, blurOf)),
    evidence: [injection.evidence, ...new Set([...counted, ...open].flatMap(evidenceOf))],
    ...(counted.every(({ cause }) => cause.evidence !== injection.evidence) && {
      hasLikelierCause: true as const,
    }),
    outages: outages.map((one) => ({
      from: one.start,
      until: one.end,
      isCounted: counted.includes(one),
      isFromFault: one.isFromCause,
      hasEnded: one.until !== undefined,
    })),
  };
  const note = noteOf(measured, outages, counted);
  if (open.length > 0) {
    const isPlain = outages.length === 1 && outages[0]?.isFromCause;
    const notes = [...(isPlain ? [] : [note]), 'not recovered when the recording ended'];
    return { ...found, status: 'censored', atLeast: ms, note: notes.join('; ') };
  }
  const held = [...heldSteps(history, counted), ...playbooksIn(history, counted)];
  // Short pauses join the outages of all repetitions, even if each had a quick failover.
  const { repeat } = history.header.schedule[injection.index] ?? {};
  const isFlap = repeat !== undefined && repeat.upFor < history.header.stabilityMs;
  const failover = isFlap ? undefined : failoverFault(history, workload, subject);
  const healedAt = failover?.until ?? Number.POSITIVE_INFINITY;
  if (!outages.some(({ from, end }) => from.due <= healedAt && healedAt <= end))
    return { ...found, status: 'known', value: ms, note: [note, ...held].join('; ') };
  return {
    ...found,
    status: 'censored',
    atLeast: ms,
    isHealedFirst: true,
    note: [`${note}, which ended after ${seconds(healedAt - injection.at)}`, ...held].join('; '),
  };
}

/**
 * The outages that make up the recovery time: the group with the longest total. A cluster has to
 * recover twice: from the fault, and from its end, when a node returns. The outages of each
 * recovery are added up, so that flapping cannot stay below a limit. An outage with another cause
 * is added up for that cause, and forms a group of its own here.
 */
function worstGroup(
  { history, injection }: Measured,
  outages: readonly Outage[],
): readonly Outage[] {
  const groups = Map.groupBy(outages, (one) => {
    if (one.cause.evidence !== injection.evidence) return one;
    return one.isFromCause || one.start < injection.endsAt ? 'during' : 'after';
  });
  // If service was stable between the fault and the first outage, that time counts for this outage
  // alone, but not towards a sum.
  const withoutDelay = (one: Outage): Outage =>
    one.from.due - one.start < history.header.stabilityMs
      ? one
      : { ...one, start: one.from.due, isFromCause: false };
  const sums = [...groups.values()].map((group) => group.map(withoutDelay));
  return [...outages.map((one) => [one]), ...sums].reduce((worst, one) =>
    lengthOf(one) > lengthOf(worst) ? one : worst,
  );
}

const lengthOf = (outages: readonly Outage[]): number =>
  roundToMicrosecond(sum(outages, ({ start, end }) => end - start));

/** The harness's own delay in starting the probe. It makes the recovery seem later by that much. */
const startedLateMs = (probe: Probe | undefined): number =>
  probe === undefined ? 0 : Math.max(0, probe.invokedAt - probe.due);

const evidenceOf = ({ from, bad, until }: Outage): readonly number[] =>
  [from, ...(until === undefined ? [] : [...bad.slice(-1), until])].map(({ settled }) => settled);

function noteOf(
  { history, injection }: Measured,
  outages: readonly Outage[],
  counted: readonly Outage[],
): string {
  const origin = Math.min(injection.at, ...counted.map(({ start }) => start));
  const times = counted.map(
    ({ from, end }) =>
      `between ${seconds(Math.max(0, from.due - injection.at))} and ${seconds(end - origin)}`,
  );
  const text = `operations failed or were slow ${shortList(times)} ${afterEntry(subjectOf(injection), history)}`;
  if (outages.length === 1) return text;
  const which =
    counted.length === 1
      ? `outage ${outages.findIndex((one) => counted.includes(one)) + 1} of ${outages.length}`
      : `the sum of ${counted.length}${counted.length < outages.length ? ` of ${outages.length}` : ''} outages`;
  return `${which}: ${text}`;
}

/**
 * Notes on steps that first waited for restarted services during an outage. An operator might have
 * ended that outage sooner.
 */
const heldSteps = (history: History, outages: readonly Outage[]): readonly string[] =>
  heldStepsIn(history)
    .filter(({ healedAt, beganAt }) =>
      outages.some(({ start, end }) => start < healedAt && beganAt < end),
    )
    .map(
      ({ index, heldMs }) =>
        `step ${index + 1} first waited ${seconds(heldMs)} for the services to listen`,
    );

/**
 * A note on a playbook that ran during an outage. It may be slower here: Ansible starts in a new
 * container, and gets only the CPU time that the servers leave.
 */
const playbooksIn = ({ events }: History, outages: readonly Outage[]): readonly string[] =>
  events
    .of('injection')
    .filter(
      ({ fault, t }) =>
        fault === 'playbook' && outages.some(({ from, end }) => from.due < t && t < end),
    )
    .slice(0, 1)
    .map(({ index }) => `the playbook of step ${index + 1} may be quicker on your own controller`);

const seconds = (ms: number): string => `${(ms / 1_000).toFixed(2)} s`;
