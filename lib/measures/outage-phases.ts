import type { EventOf, History, Recorded, WorkloadFacts } from '../core/history.ts';
import type { Known, Subject } from '../core/measure.ts';
import { type Foretold, LOGGED_PHASES, OUTAGE_PHASES, type OutagePhase } from '../core/recovery.ts';
import type { Report } from '../core/report.ts';
import { type FallenBlow, fallenBlows } from './blows.ts';
import { concernedBy, probesOf } from './probes.ts';
import { rtoAll } from './rto.ts';

/** One outage, in parts whose sum is its rto.all. */
export interface SplitOutage {
  readonly subject: Subject;
  readonly outageMs: number;
  /** The recovery that ended last of those which its clients wait for; undefined where none was seen. */
  readonly way: string | undefined;
  /** All five, in their order. */
  readonly phases: readonly SplitPhase[];
  readonly foretold: Foretold | undefined;
}

/** The time of one that was not seen is part of the next one that was. */
export type SplitPhase = { readonly phase: OutagePhase; readonly status: 'not seen' } | SeenPhase;

export interface SeenPhase {
  readonly phase: OutagePhase;
  readonly status: 'seen';
  readonly ms: number;
  /** Since the blow. */
  readonly endsAtMs: number;
  readonly resolutionMs: number;
  /** Position in the history of what proves its end. */
  readonly evidence: number;
}

interface End {
  readonly phase: OutagePhase;
  readonly t: number;
  readonly evidence: number;
}

/** A log line counts from when it reached the harness, through the engine. */
const LOG_TRAVELS_MS = 20;

/** Every outage that has ended, split by the log lines and answers within it. */
export function outagePhases({ history, measurements }: Report): readonly SplitOutage[] {
  const findings = measurements.find(({ measure }) => measure.name === rtoAll.name)?.findings ?? [];
  const blows = fallenBlows(history);
  return findings.flatMap((finding) => {
    const { subject } = finding;
    const blow = blows.find(({ index, step }) => index === subject.blow && step === subject.step);
    const workload = history.header.workloads.find(({ name }) => name === subject.workload);
    if (finding.status !== 'known' || finding.value === 0) return [];
    return blow && workload ? split(history, finding, blow, workload) : [];
  });
}

function split(
  history: History,
  rto: Known,
  blow: FallenBlow,
  workload: WorkloadFacts,
): SplitOutage {
  const { subject, value: outageMs, resolution } = rto;
  const evidence = rto.evidence.at(-1) ?? blow.evidence;
  const back = { phase: 'clients back', t: history.events.at(evidence)?.t ?? 0, evidence } as const;
  const begin = back.t - outageMs;
  const { way, ends } = lastWay(history, { blow, system: workload.system, begin, end: back.t });
  const served = firstAnswer(history, workload, { blow, after: ends.at(-1)?.t ?? begin, back });
  const seen = [...ends, served, back];
  const phases = OUTAGE_PHASES.map((phase): SplitPhase => {
    const index = seen.findIndex((end) => end.phase === phase);
    const end = seen[index];
    if (end === undefined) return { phase, status: 'not seen' };
    // Each phase before `clients back` begins or ends with a log line, if there is any.
    const blurMs = ends.length > 0 && end !== back ? LOG_TRAVELS_MS + stallNear(history, end.t) : 0;
    return {
      ...{ phase, status: 'seen', evidence: end.evidence },
      ms: round(end.t - (seen[index - 1]?.t ?? begin)),
      endsAtMs: round(end.t - begin),
      resolutionMs: round(blurMs + (index < ends.length ? blow.uncertaintyMs : resolution)),
    };
  });
  const foretold = history.header.foretold?.find(
    (one) => one.blow === blow.index && one.workload === workload.name,
  );
  return { subject, outageMs, way, phases, foretold };
}

interface Span {
  readonly blow: FallenBlow;
  readonly system: string;
  readonly begin: number;
  readonly end: number;
}

/** Several recoveries go on side by side: clients have waited for the one that ended last. */
function lastWay(
  history: History,
  { blow, system, begin, end }: Span,
): { readonly way: string | undefined; readonly ends: readonly End[] } {
  const struck = struckBy(history, blow);
  // What is logged after the next blow may be about that one. An answer may overtake the line that led to it.
  const until = Math.min(end + LOG_TRAVELS_MS, blow.nextFrom);
  const signs = history.events
    .recorded('log')
    .filter(({ event }) => event.t >= begin && event.t <= until && !struck.includes(event.machine))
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

/** What a machine says that is cut off or frozen is no step of those that go on. */
function struckBy({ events, header }: History, { index, step }: FallenBlow): readonly string[] {
  const { machines = [], services } =
    events.of('blow').find((one) => one.index === index && one.step === step) ?? {};
  return services === undefined && machines.length < header.topology.machines.length
    ? machines
    : [];
}

/** Of each phase the first line that does not lie before the end of the phase before. */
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

/** The first operation that succeeded after that, however late, and after the first one that did not. */
function firstAnswer(
  history: History,
  workload: WorkloadFacts,
  { blow, after, back }: { readonly blow: FallenBlow; readonly after: number; readonly back: End },
): End {
  const probes = concernedBy(probesOf(history, workload), blow.from);
  const since = Math.max(after, probes.find(({ good }) => !good)?.settledAt ?? after);
  const { t, evidence } = probes
    .filter(({ outcome, settledAt }) => outcome === 'ok' && settledAt >= since)
    .map(({ settledAt, settled }) => ({ t: settledAt, evidence: settled }))
    .reduce((first, one) => (one.t < first.t ? one : first), back);
  return { phase: 'served', t, evidence };
}

/** For how long the harness itself stood still at most, in the second in which that came. */
const stallNear = ({ events }: History, t: number): number =>
  events.of('harness').find((look) => look.t >= t)?.loopDelayMaxMs ?? 0;

const round = (ms: number): number => Math.round(ms * 1_000) / 1_000;
