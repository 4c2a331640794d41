import type { History } from '../../../lib/history/events.ts';
import { probesOf } from '../../../lib/judge/measures/history/probes.ts';
import { rtoAll, rtoAny } from '../../../lib/judge/measures/recovery/rto.ts';
import type { Finding } from '../../../lib/judge/verdict/measure.ts';
import { type PhaseReading, phaseReadings } from './phases.ts';
import type { Recording, Trial } from './trial.ts';

/** A probe counts as near the recovery if it was due within this time of it. */
const AROUND_MS = 50;

/** The results of the real measures for a trial, and the true value. */
export interface Reading {
  readonly trial: Trial;
  readonly truthMs: number;
  readonly all: Finding;
  readonly any: Finding;
  readonly phases: readonly PhaseReading[];
  /** From the true recovery to the next new connection. Undefined if none was needed. */
  readonly reconnectedMs: number | undefined;
  /** The longest start delay of a probe in the whole trial. */
  readonly operatorLateMs: number;
  /** The longest start delay of the probes near the recovery, which determine the RTO. */
  readonly lateAtReturnMs: number;
  /** How late the server itself recovered, by its own report. */
  readonly serverLateMs: number;
  /** Probe counts by outcome. `late` probes succeeded after their deadline. */
  readonly answers: Readonly<Record<'good' | 'late' | 'fail' | 'info' | 'open', number>>;
}

export function readingOf(recording: Recording): Reading {
  const { trial, history, truthMs, backAt, servedAt, connectedAt, operatorLateMs } = recording;
  const reconnectedAt = connectedAt.find((at) => at >= backAt);
  return {
    trial,
    truthMs,
    all: only(rtoAll.of(history)),
    any: only(rtoAny.of(history)),
    phases: phaseReadings(history, trial.script, trial.lengthMs),
    reconnectedMs: reconnectedAt === undefined ? undefined : reconnectedAt - backAt,
    operatorLateMs,
    lateAtReturnMs: latenessAround(backAt, history),
    serverLateMs: servedAt - backAt,
    answers: answersIn(history),
  };
}

function only(findings: readonly Finding[]): Finding {
  const [finding] = findings;
  if (finding === undefined)
    throw new RangeError('expected one finding for one fault and one workload');
  return finding;
}

function latenessAround(t: number, history: History): number {
  const probes = history.header.workloads.flatMap((workload) => [...probesOf(history, workload)]);
  const around = probes.filter(({ due }) => Math.abs(due - t) <= AROUND_MS);
  return Math.max(...around.map(({ invokedAt, due }) => invokedAt - due));
}

function answersIn(history: History): Reading['answers'] {
  const answers = { good: 0, late: 0, fail: 0, info: 0, open: 0 };
  const probes = history.header.workloads.flatMap((workload) => [...probesOf(history, workload)]);
  for (const { good, outcome } of probes) {
    if (outcome === 'ok') answers[good ? 'good' : 'late'] += 1;
    else answers[outcome] += 1;
  }
  return answers;
}
