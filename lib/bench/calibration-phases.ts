import type { History } from '../core/history.ts';
import {
  LOGGED_PHASES,
  OUTAGE_PHASES,
  type OutagePhase,
  type RecoveryWay,
} from '../core/recovery.ts';
import { reportOf } from '../core/report.ts';
import { outagePhases } from '../measures/outage-phases.ts';
import { rtoAll } from '../measures/rto.ts';
import type { Script } from './calibration-script.ts';
import { METRONOME } from './calibration-servers.ts';

/** A phase as it was reported, beside its script. */
export interface PhaseReading {
  readonly phase: OutagePhase;
  /** Infinity where it was not seen. */
  readonly errorMs: number;
  readonly resolutionMs: number;
}

export const metronomeWay: RecoveryWay = {
  ...{ name: 'the script', holdsUp: [METRONOME] },
  ...{ noticed: /3 before the end/, decided: /2 before the end/, moved: /1 before the end/ },
};

/** Shorter outages have no room for phases that log lines can tell apart. */
const SPLIT_FROM_MS = 500;
/** How much of the outage is left at each line. */
const LEFT = [0.6, 0.35, 0.2];

/** The script with three log lines in its last outage, which is so long. */
export function withPhases(script: Script, lengthMs: number): Script {
  const [away, back] = script.slice(-2);
  if (away === undefined || back === undefined || lengthMs < SPLIT_FROM_MS) return script;
  return script.toSpliced(
    -1,
    0,
    ...LEFT.map((share) => ({ ...away, atMs: back.atMs - share * lengthMs })),
  );
}

/** None of a script without such lines. The server serves all at once: `clients back` takes no time. */
export function phaseReadings(
  history: History,
  script: Script,
  lengthMs: number,
): readonly PhaseReading[] {
  if (lengthMs < SPLIT_FROM_MS) return [];
  const ends = script.slice(-1 - LEFT.length).map(({ atMs }) => atMs);
  const truths = ends.map((end, index) => end - (ends[index - 1] ?? 0));
  const [outage] = outagePhases(reportOf(history, [rtoAll], []));
  // A server that answers late serves all along: no step of its script ends that phase.
  const scripted = script.at(-2)?.mode === 'late' ? LOGGED_PHASES : OUTAGE_PHASES;
  return scripted.map((phase, index) => {
    const found = outage?.phases[index];
    return found?.status === 'seen'
      ? { phase, errorMs: found.ms - (truths[index] ?? 0), resolutionMs: found.resolutionMs }
      : { phase, errorMs: Infinity, resolutionMs: 0 };
  });
}
