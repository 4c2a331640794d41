import type { Header, WorkloadFacts } from '../../history/format/header.ts';
import type { Completion } from '../../history/format/load-events.ts';
import type { EventOf, HistoryEvent, Phase, Recorder } from '../../history/history.ts';
import type {
  FaultState,
  LoadState,
  MachineState,
  PhaseState,
  RedundancyState,
  ReportedRole,
  ResponseCounts,
  RunState,
} from './state.ts';
import { trackFaults } from './track-faults.ts';

/**
 * The live view of a run. It receives events as they are recorded and computes the current state.
 */
export interface LiveRun extends Recorder {
  /** @param t on the run's own clock, not before the latest event */
  at(t: number): RunState;
}

const phases: readonly Phase[] = ['form', 'steady', 'chaos', 'heal', 'settle', 'final'];

/**
 * Creates an empty live view. It keeps only what is displayed, so its memory does not grow with the
 * run.
 */
export function liveRun({ seed, topology, workloads, schedule }: Header): LiveRun {
  const loads = new Map(workloads.map((workload) => [workload.name, trackLoad(workload)]));
  const machines = trackMachines(topology.machines);
  const injections = trackFaults(schedule);
  const begun = new Map<Phase, number>();
  const stopped = new Set<string>();
  const redundancies = new Map<string, EventOf<'redundancy'> & { readonly since: number }>();
  const deadlines = workloads.map(({ deadlineMs }) => deadlineMs);
  let late = { lateMs: 0, worstMs: 0 };
  let end: EventOf<'end'> | undefined;

  const record = (event: HistoryEvent): void => {
    switch (event.type) {
      case 'invoke':
        loads.get(event.workload)?.begin(event);
        break;
      case 'ok':
      case 'fail':
      case 'info':
        loads.get(event.workload)?.settle(event);
        break;
      case 'phase':
        begun.set(event.phase, event.t);
        if (event.phase === 'chaos') injections.begin(event.t);
        break;
      case 'injection':
      case 'healed':
        machines.record(event);
        injections.record(event);
        break;
      case 'injected':
      case 'steadiness':
        injections.record(event);
        break;
      case 'observation':
        machines.record(event);
        break;
      case 'redundancy': {
        const before = redundancies.get(event.system);
        const since = before?.full === event.full ? before.since : event.t;
        redundancies.set(event.system, { ...event, since });
        break;
      }
      case 'harness': {
        // As in the measures, harness delays after the end of the load do not matter.
        if (begun.has('final')) break;
        const lateMs = Math.max(event.latenessMaxMs, event.loopDelayMaxMs);
        late = { lateMs, worstMs: Math.max(late.worstMs, lateMs) };
        break;
      }
      case 'end':
        end = event;
        break;
      case 'ordered':
        injections.order(event.entry);
        break;
      case 'load':
        if (event.facts !== undefined) {
          loads.set(event.workload, trackLoad(event.facts));
          deadlines.push(event.facts.deadlineMs);
        }
        if (event.stage === 'ends') stopped.add(event.workload);
        else if (event.stage === 'begins') stopped.delete(event.workload);
        break;
      case 'log':
      case 'file':
      case 'virtual-ips':
      case 'final-read':
      case 'filled':
      case 'data-check':
        break;
    }
  };

  const at = (now: number): RunState => {
    const t = end?.t ?? now;
    const injected = injections.at(t);
    const load = loadStage(begun, end);
    return {
      seed,
      phases: phases.map((phase, place) => phaseState(phase, place, { begun, end, t })),
      loads: [...loads].map(([name, one]) => ({
        ...one.at(t),
        stage: load === 'under way' && stopped.has(name) ? ('stopped' as const) : load,
      })),
      machines: machines.at(t, injected),
      redundancies: [...redundancies.values()].map((one) => redundancyState(one, t)),
      faults: injected,
      harness:
        load === 'under way' && deadlines.length > 0
          ? { ...late, toleratedMs: Math.min(...deadlines) / 4 }
          : undefined,
      outcome: end?.outcome,
    };
  };
  return { record, at };
}

interface Passage {
  readonly begun: ReadonlyMap<Phase, number>;
  readonly end: EventOf<'end'> | undefined;
  readonly t: number;
}

function phaseState(phase: Phase, place: number, { begun, end, t }: Passage): PhaseState {
  const from = begun.get(phase);
  if (from === undefined) return { phase, stage: 'to come', forMs: 0 };
  const next = phases.slice(place + 1).find((later) => begun.has(later));
  const until = next === undefined ? end?.t : begun.get(next);
  if (until === undefined) return { phase, stage: 'under way', forMs: t - from };
  return { phase, stage: 'over', forMs: until - from };
}

function loadStage(
  begun: ReadonlyMap<Phase, number>,
  end: EventOf<'end'> | undefined,
): LoadState['stage'] {
  if (end !== undefined || begun.has('final')) return 'over';
  return begun.has('steady') ? 'under way' : 'to come';
}

const redundancyState = (
  { system, full, detail, since }: EventOf<'redundancy'> & { readonly since: number },
  t: number,
): RedundancyState => ({ system, full, detail, forMs: t - since });

/** The faults that keep a machine's power off while they are active. */
export const powerFaults: ReadonlySet<string> = new Set([
  'power-cycle',
  'reboot',
  'disk-wipe',
  'file-damage',
  'replace',
]);

/** Tracks the roles that machines report. */
interface MachinesTrack {
  record(event: EventOf<'observation' | 'injection' | 'healed'>): void;
  at(t: number, injections: readonly FaultState[]): readonly MachineState[];
}

interface Held extends Omit<ReportedRole, 'forMs'> {
  readonly since: number;
}

/** Creates a tracker without any observations. */
function trackMachines(names: readonly string[]): MachinesTrack {
  const roles = new Map(names.map((name) => [name, new Map<string, Held>()]));
  const retiring = new Set<number>();
  return {
    record: (event) => {
      if (event.type === 'injection' && event.fault === 'retire') retiring.add(event.index);
      // The machine's other systems report their roles again.
      if (event.type === 'healed' && retiring.has(event.index))
        for (const { machine } of event.results ?? []) roles.get(machine)?.clear();
      if (event.type !== 'observation') return;
      const { t, machine, system } = event;
      const is = reportedRoleOf(event);
      const own = roles.get(machine);
      if (own?.get(system)?.is !== is) own?.set(system, { system, is, since: t });
    },
    at: (t, injections) =>
      [...roles].map(([name, own]) => {
        const under = injections.filter(
          ({ machines, stage }) =>
            machines.includes(name) && (stage.is === 'falling' || stage.is === 'in force'),
        );
        return {
          name,
          power: under.some(takesPower) ? 'off' : 'on',
          reportedRoles: [...own.values()].map(({ since, ...reported }) => ({
            ...reported,
            forMs: t - since,
          })),
          activeFaults: under.map(({ fault, number }) => ({ fault, number })),
        };
      }),
  };
}

const takesPower = ({ fault, stage }: FaultState): boolean =>
  stage.is === 'in force' && powerFaults.has(fault);

function reportedRoleOf({ reachable, role }: EventOf<'observation'>): ReportedRole['is'] {
  if (!reachable) return 'silent';
  if (role === 'unknown') return 'runs';
  return role === 'primary' || role === 'replica' ? role : 'no role';
}

/** The time window of `lately`. */
const WINDOW_MS = 1_000;

/** Tracks the operations of one workload. */
interface LoadTrack {
  begin(event: EventOf<'invoke'>): void;
  settle(event: Completion): void;
  /** @param t not before the latest event */
  at(t: number): Omit<LoadState, 'stage'>;
}

interface Settled {
  readonly t: number;
  readonly as: keyof ResponseCounts;
  readonly latencyMs: number;
}

/** Creates an empty tracker. It keeps only the last second and the pending operations. */
export function trackLoad({ name, deadlineMs, intervalMs }: WorkloadFacts): LoadTrack {
  const underWay = new Map<number, number>();
  const all = none();
  let settled: Settled[] = [];
  let servedAt: number | undefined;

  const forget = (t: number): void => {
    const kept = settled.findIndex((one) => one.t > t - WINDOW_MS);
    settled = kept === -1 ? [] : settled.slice(kept);
  };
  const overdueAt = (t: number): number => {
    let overdue = 0;
    for (const due of underWay.values()) {
      // They began in the order in which they were due.
      if (t - due <= deadlineMs) break;
      overdue += 1;
    }
    return overdue;
  };
  return {
    begin: ({ id, due }) => {
      underWay.set(id, due);
      servedAt ??= due;
    },
    settle: ({ t, id, type }) => {
      const latencyMs = t - (underWay.get(id) ?? t);
      underWay.delete(id);
      const as = kindOf(type, latencyMs > deadlineMs);
      all[as] += 1;
      if (as === 'good') servedAt = t;
      settled.push({ t, as, latencyMs });
      // The list must not grow even if `at` is never called.
      if (t - (settled[0]?.t ?? t) > 2 * WINDOW_MS) forget(t);
    },
    at: (t) => {
      forget(t);
      const lately = none();
      for (const { as } of settled) lately[as] += 1;
      const latencies = latenciesOf(settled);
      const downMs = servedAt === undefined ? 0 : t - servedAt;
      return {
        name,
        lately,
        all: { ...all },
        overdue: overdueAt(t),
        p50Ms: nearestRank(latencies, 0.5),
        p99Ms: nearestRank(latencies, 0.99),
        downMs: downMs > Math.max(WINDOW_MS, 2 * intervalMs) ? downMs : undefined,
      };
    },
  };
}

const none = (): { -readonly [Kind in keyof ResponseCounts]: number } => ({
  good: 0,
  late: 0,
  failed: 0,
  unknown: 0,
});

function kindOf(type: Completion['type'], isLate: boolean): keyof ResponseCounts {
  if (type === 'ok') return isLate ? 'late' : 'good';
  return type === 'fail' ? 'failed' : 'unknown';
}

const latenciesOf = (settled: readonly Settled[]): Float64Array =>
  Float64Array.from(
    settled.filter(({ as }) => as === 'good' || as === 'late'),
    ({ latencyMs }) => latencyMs,
  ).sort();

const nearestRank = (sorted: Float64Array, share: number): number | undefined =>
  sorted[Math.ceil(sorted.length * share) - 1];
