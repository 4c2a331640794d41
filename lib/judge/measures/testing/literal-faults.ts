import type { Proof } from '../../../core/history/format/fault-events.ts';
import type { WorkloadFacts } from '../../../core/history/format/header.ts';
import type { EventOf, HistoryEvent } from '../../../core/history/history.ts';

export const PROVEN: Proof = {
  statement: 'a is dead',
  observedFrom: 'b',
  observed: 'it is',
  holds: true,
};
export const UNPROVEN: Proof = { ...PROVEN, observed: 'it lives', holds: false };

/** By default, a proven kill of the machine `a` from 1 s to 2 s. */
export interface LiteralFault extends Partial<Omit<EventOf<'injection'>, 't' | 'type'>> {
  readonly from?: number;
  readonly until?: number | 'never';
  readonly proofs?: Proof[];
}

/** The start, the proof and the end of a fault. */
export function faultEvents({
  from = 1_000,
  until = from + 1_000,
  proofs = [PROVEN],
  index = 0,
  step,
  ...changes
}: LiteralFault = {}): readonly HistoryEvent[] {
  const kill = { fault: 'kill', settings: {}, target: 'some', machines: ['a'] };
  const begun: readonly HistoryEvent[] = [
    { t: from, type: 'injection', index, step, ...kill, ...changes },
    { t: from, type: 'injected', index, step, uncertaintyMs: 1, provenAt: from, proofs },
  ];
  if (until === 'never') return begun;
  return [...begun, { t: until, type: 'healed', index, step, orderedAt: until, proofs: [PROVEN] }];
}

/** A sample of the host, which is idle unless `seen` says otherwise. */
export const hostAt = (t: number, seen: Partial<EventOf<'harness'>> = {}): HistoryEvent => ({
  t,
  type: 'harness',
  loopDelayMaxMs: 0,
  latenessMaxMs: 0,
  cpuStealPercent: 0,
  cpuPressurePercent: 0,
  ...seen,
});

/** The workload of a literal history, with changes. */
export const workloadWith = (changes: Partial<WorkloadFacts> = {}): WorkloadFacts => ({
  name: 'set',
  system: 'toy',
  vocabulary: 'set',
  lanes: 2,
  intervalMs: 100,
  deadlineMs: 500,
  ...changes,
});
