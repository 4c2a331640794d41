import { type Sequence, viewOf } from '../../core/sequence.ts';
import type { History } from '../../history/events.ts';
import type { Completion } from '../../history/format/load-events.ts';
import type { EventOf } from '../../history/history.ts';
import { heldIn } from '../../judge/measures/history/final-reads.ts';
import { downNodesIn } from '../../judge/verdict/down-nodes.ts';
import type { MeasuredFinding } from '../../judge/verdict/report.ts';
import { isStep } from '../../model/scenario/step.ts';

export interface Period {
  readonly from: number;
  readonly to: number;
}

/** The time from the injection of a fault or step to that of the next one. */
export interface FaultPeriod extends Period {
  readonly injection: EventOf<'injection'>;
  readonly healedAt: number;
}

/** A period in which a measure failed, from its fault on. */
export interface FailingPeriod extends Period {
  readonly measure?: string;
  /** When the failure first showed. Its cause may have begun at any time since `from`. */
  readonly showedAt: number;
  /** Whether the cluster recovered at `to`. */
  readonly hasEnded: boolean;
  /** For lost data: when the lost writes were acknowledged, and by which machines. */
  readonly loss?: Loss;
  /** Whether the failure is that the cluster stayed unhealthy after a node had returned at `showedAt`. */
  readonly isAfterReturn?: boolean;
}

interface Loss extends Period {
  readonly machines: readonly string[];
  /** Whether these machines still have the writes, so that nothing has discarded them. */
  readonly isKept: boolean;
  /** The step, before the fault, with which the lost writes begin. */
  readonly step?: FaultPeriod | undefined;
}

/** The parts of a run that the search for a cause compares. */
export interface Periods {
  /** The cluster was steady under load, and started before that. Absent if it never was steady. */
  readonly steady: Period | undefined;
  /** From the first fault to the final reads. */
  readonly searched: Period;
  readonly outages: readonly FailingPeriod[];
  readonly faults: readonly FaultPeriod[];
  /** The faults that met their limits, and from which the cluster recovered. */
  readonly good: readonly FaultPeriod[];
  /** A service that is asked to stop logs that, often as an error. */
  readonly shutdowns: readonly FaultPeriod[];
}

export const LOSSES: readonly string[] = ['lost-writes', 'lost-old-data', 'rpo'];

/** A server often logs a request when it ends, which is a little after its client has given up. */
const LOGGED_WITHIN_MS = 500;
const DELIVERED_WITHIN_MS = 100;

/** The faults and steps that ask a service to stop, and all that end it. */
const SHUTDOWNS = ['stop', 'restart', 'reboot', 'stop-service', 'retire'];
const TAKEDOWNS = [...SHUTDOWNS, 'kill', 'power-cycle'];

/** The periods for the findings that need an explanation. Without findings, all of the faults' time is the outage. */
export function periodsOf(history: History, failed: readonly MeasuredFinding[]): Periods {
  const { header, events } = history;
  const startOf = (name: string): number | undefined =>
    events.of('phase').find(({ phase }) => phase === name)?.t;
  const chaos = startOf('chaos');
  if (chaos === undefined) return startUntil(events.endMs);
  const failedRestart = downNodesIn(history).some(({ after }) => after === 'restart');
  const end = failedRestart ? events.endMs : (startOf('final') ?? events.endMs);
  const faults = faultPeriods(history, end);
  const searched = { from: faults[0]?.from ?? chaos, to: end };
  const known = { history, faults, searched, isRedundantAt: redundancyIn(history) };
  const all = failed.flatMap((one) => failingPeriod(one, known) ?? []);
  // If a node has kept the lost writes, the nodes differ by those.
  const isKept = all.some(({ loss }) => loss?.isKept);
  const found = all.filter(({ measure }) => !isKept || measure !== 'divergence');
  const outages = found.length === 0 ? [throughout(searched)] : found;
  const stoppedAt = timesOf(events.of('injected'));
  return {
    steady: {
      from: Math.max(startOf('steady') ?? 0, chaos - header.stabilityMs),
      to: searched.from,
    },
    searched,
    outages: outages.toSorted((one, other) => one.from - other.from),
    faults,
    good: faults.filter((one) => wentWell(one, outages, known)),
    shutdowns: faults
      .filter(({ injection }) => SHUTDOWNS.includes(injection.fault))
      .map((one) => {
        const { injection, healedAt, from } = one;
        const at = isStep(injection.fault) ? healedAt : stoppedAt.get(entryOf(injection));
        return { ...one, to: (at ?? from) + DELIVERED_WITHIN_MS };
      }),
  };
}

function faultPeriods({ events }: History, end: number): readonly FaultPeriod[] {
  const healed = timesOf(events.of('healed'));
  const injections = events
    .of('injection')
    .filter(({ fault }) => fault !== 'none' && fault !== 'wait');
  return injections.map((injection, at, all) => ({
    injection,
    from: injection.t,
    to: all[at + 1]?.t ?? end,
    healedAt: healed.get(entryOf(injection)) ?? end,
  }));
}

type Entry = Pick<EventOf<'injection'>, 't' | 'index' | 'step'>;

const entryOf = ({ index, step }: Entry): string => `${index}.${step}`;

const timesOf = (events: readonly Entry[]): ReadonlyMap<string, number> =>
  new Map(events.map((one) => [entryOf(one), one.t]));

/** Returns a function that says whether no system lacked redundancy at a time. */
function redundancyIn({ events }: History): (t: number) => boolean {
  const lacking = new Set<string>();
  const periods: { from: number; to: number }[] = [];
  for (const { t, system, full } of events.of('redundancy')) {
    const open = lacking.size > 0 ? periods.at(-1) : undefined;
    if (full) lacking.delete(system);
    else lacking.add(system);
    if (open === undefined && !full) periods.push({ from: t, to: Number.POSITIVE_INFINITY });
    if (open !== undefined && lacking.size === 0) open.to = t;
  }
  return (t) => periodAt(periods, t) === undefined;
}

interface Known extends Pick<Periods, 'faults' | 'searched'> {
  readonly history: History;
  isRedundantAt(t: number): boolean;
}

function failingPeriod(
  { measure: { name }, finding: { evidence, status, subject, outages } }: MeasuredFinding,
  { history, faults, searched, isRedundantAt }: Known,
): FailingPeriod | undefined {
  // A loss may have millions.
  const events = viewOf(evidence.length, (at) => history.events.at(evidence[at] ?? -1)).filter(
    (one) => one !== undefined,
  );
  const shown = spanOf(events.filter(({ type }) => type !== 'injected'));
  if (events.length === 0) return undefined;
  const own = faults.find(
    ({ injection: { index, step } }) => index === subject.faultIndex && step === subject.step,
  );
  // What shows only at the end is due to the faults since the cluster was last whole, or to any.
  const suspect =
    shown.from < searched.to
      ? periodAt(faults, shown.from)
      : faults.findLast(({ from }) => isRedundantAt(from) && !isRedundantAt(searched.to));
  const from = (own ?? suspect ?? searched).from;
  if (LOSSES.includes(name)) {
    const acknowledged = events.filter((one): one is Completion => one.type === 'ok');
    const machines = [...new Set(acknowledged.map(({ machine }) => machine))].filter(
      (one) => one !== undefined,
    );
    const span = acknowledged.length > 0 ? spanOf(acknowledged) : searched;
    const step = acknowledged.length > 0 ? stepAt(span.from, from, faults) : undefined;
    const loss = { ...span, machines, step, isKept: areKept(acknowledged, history) };
    // A cluster discards the data only when it recovers.
    const recovery = (own && periodAt(faults, Math.max(own.healedAt, loss.to))) ?? searched;
    const to = loss.isKept ? Math.max(from, loss.to) : recovery.to;
    return { ...throughout({ from: step?.from ?? from, to }), measure: name, loss };
  }
  if (name === 'unhealthy' && suspect && isTakedown(suspect) && suspect.healedAt < searched.to) {
    const period = throughout({ from, to: searched.to });
    return { ...period, measure: name, showedAt: suspect.healedAt, isAfterReturn: true };
  }
  const hasEnded =
    outages?.at(-1)?.hasEnded ?? (status === 'known' && events.length > 1 && shown.to > from);
  return {
    measure: name,
    from,
    to: hasEnded ? Math.min(searched.to, shown.to + LOGGED_WITHIN_MS) : searched.to,
    showedAt: own === undefined && shown.from < searched.to ? Math.max(from, shown.from) : from,
    hasEnded: hasEnded && shown.to < searched.to,
  };
}

/** What begins this soon after the end of a step begins with it. */
const TAKES_EFFECT_WITHIN_MS = 1_000;

/** The step with which a loss begins. Any fault may lose the writes of the last moment before it. */
function stepAt(
  t: number,
  faultAt: number,
  faults: readonly FaultPeriod[],
): FaultPeriod | undefined {
  const one = periodAt(faults, t + DELIVERED_WITHIN_MS);
  if (one === undefined || !isStep(one.injection.fault)) return undefined;
  const isEarlier = t < faultAt - TAKES_EFFECT_WITHIN_MS;
  return isEarlier && t <= one.healedAt + TAKES_EFFECT_WITHIN_MS ? one : undefined;
}

/** Whether each machine has the writes that it acknowledged at the end, or had them until the harness rebuilt it. */
const areKept = (writes: Sequence<Completion>, { events }: History): boolean =>
  writes.length > 0 &&
  writes.every(({ workload, id, machine }) => {
    const reads = events
      .of('final-read')
      .filter((one) => one.workload === workload && one.machine === machine);
    const { elements = [] } =
      reads.find((one) => one.beforeRebuild)?.beforeRebuild ?? reads.at(-1) ?? {};
    return heldIn({ elements })(events.invocation(workload, id)?.value);
  });

const spanOf = (events: Sequence<{ readonly t: number }>): Period => ({
  from: events.reduce((least, { t }) => Math.min(least, t), Number.POSITIVE_INFINITY),
  to: events.reduce((most, { t }) => Math.max(most, t), 0),
});

/** A step is not undone, so it may be the cause of a later failure. Only its own repetitions are comparable. */
function wentWell(
  { injection: { fault, index }, from, to, healedAt }: FaultPeriod,
  outages: readonly Period[],
  { faults, isRedundantAt }: Known,
): boolean {
  const isRepeated = (): boolean =>
    outages.some((one) => periodAt(faults, one.from)?.injection.index === index);
  return (
    healedAt <= to &&
    isRedundantAt(to) &&
    !outages.some((one) => one.from < to && one.to > from) &&
    (!isStep(fault) || isRepeated())
  );
}

const throughout = (period: Period): FailingPeriod => ({
  ...period,
  showedAt: period.from,
  hasEnded: false,
});

/** The periods of a start-up, which has no steady state to compare with. */
export function startUntil(to: number): Periods {
  const searched = { from: 0, to };
  const outages = [throughout(searched)];
  return { steady: undefined, searched, outages, faults: [], good: [], shutdowns: [] };
}

/** The faults and steps whose effect can last into a period. */
export const faultsIn = ({ from, to }: Period, { faults }: Periods): readonly FaultPeriod[] =>
  faults.filter((one) => one.from < to && (one.from >= from || one.healedAt > from));

export const isTakedown = ({ injection }: FaultPeriod): boolean =>
  TAKEDOWNS.includes(injection.fault);

/** Whether a fault targets a service of a machine, or without `service`, anything on it. */
export const targets = ({ injection }: FaultPeriod, machine: string, service?: string): boolean =>
  service === undefined || injection.services === undefined
    ? injection.machines.includes(machine)
    : injection.services.includes(`${machine}/${service}`);

/** When the cluster had formed, or 0 if it never did. */
export const formedAt = ({ events }: History): number =>
  events.of('phase').find(({ phase }) => phase === 'steady')?.t ?? 0;

export const isWithin = (t: number, { from, to }: Period): boolean => t >= from && t <= to;

/** The position of the last period that begins at or before a time, or -1. The periods are in order. */
export function positionAt(periods: readonly Period[], t: number): number {
  let [low, high] = [-1, periods.length - 1];
  while (low < high) {
    const middle = Math.ceil((low + high) / 2);
    if ((periods[middle]?.from ?? 0) <= t) low = middle;
    else high = middle - 1;
  }
  return low;
}

/** The period that contains a time. The periods are in order, and do not overlap. */
export function periodAt<P extends Period>(periods: readonly P[], t: number): P | undefined {
  const at = positionAt(periods, t);
  const period = at < 0 ? undefined : periods[at];
  return period !== undefined && t <= period.to ? period : undefined;
}

/** The same time as periods that are in order, and do not overlap. */
export function joined(periods: readonly Period[]): readonly Period[] {
  const all: { from: number; to: number }[] = [];
  for (const { from, to } of periods.toSorted((one, other) => one.from - other.from)) {
    const last = all.at(-1);
    if (last !== undefined && from <= last.to) last.to = Math.max(last.to, to);
    else all.push({ from, to });
  }
  return all;
}
