import { cpus, totalmem } from 'node:os';
import { monotonicClock } from '../../core/clock.ts';
import { type CarryOutOptions, carryOutGate, type ReadyGate } from '../carry-out-gate.ts';
import type { GateOutlook } from '../gate-report.ts';
import type { NothingToTell } from '../nothing-to-tell.ts';
import { movedParts } from '../predicted-times.ts';
import type { Held } from './hold-mutation.ts';
import { measuresAgainst } from './measures-against.ts';
import type { MutationResult } from './mutation-result.ts';

/**
 * Holds a mutation against its baseline, and says what was measured; its gate's reports are written. Several
 * mutations share no runs of a baseline: each of those is one of a pair, so that both meet the same host.
 */
export async function runMutation(
  { mutation, digest }: Held,
  ready: ReadyGate,
  { clock = monotonicClock, ...told }: CarryOutOptions = {},
): Promise<MutationResult> {
  const beganAt = clock.now();
  const { outlook } = ready;
  const { report } = await carryOutGate(ready, { clock, ...told });
  const { trials, judgement, endedBy, plan } = report;
  return {
    ...{ format: 'blackstart-mutation-result', version: 1 },
    ...{ mutation: mutation.name, digest, startedAt: outlook.startedAt },
    durationMs: Math.round(clock.now() - beganAt),
    ...{ verdict: judgement.kind, because: judgement.because },
    against: [...measuresAgainst(judgement, trials)],
    foretold: [...foretold(outlook)],
    ...{ pairs: judgement.pairs, runs: trials.length, endedBy, seed: plan.seed },
    replay: judgement.evidence.map(({ trial }) => trial.replay),
    machine: thisMachine(),
  };
}

/** The result of a mutation on which the files alone decide. */
export const resultWithoutRuns = (
  { mutation, digest }: Held,
  { verdict, message }: NothingToTell,
  seed: number,
): MutationResult => ({
  ...{ format: 'blackstart-mutation-result', version: 1 },
  ...{ mutation: mutation.name, digest, startedAt: new Date().toISOString(), durationMs: 0 },
  ...{ verdict, because: message, against: [], foretold: [] },
  ...{ pairs: 0, runs: 0, endedBy: 'sure', seed, replay: [], machine: thisMachine() },
});

const thisMachine = (): string =>
  `${cpus().length} processors, ${(totalmem() / 2 ** 30).toFixed(1)} GiB`;

/** Which knobs the files alone say will cost something: for comparison, never for the verdict. */
function foretold({ durability, predictions }: GateOutlook): ReadonlySet<string> {
  return new Set([
    ...durability.map(({ knob, before, after }) => `${knob} ${before.value} -> ${after.value}`),
    ...predictions.flatMap(movedParts).map(({ knob }) => knob),
  ]);
}
