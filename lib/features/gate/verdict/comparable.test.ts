import { expect, test } from 'vitest';
import type { HistoryEvent } from '../../../core/history/history.ts';
import { reportOf } from '../../../core/verdict/report.ts';
import { nothingLost } from '../../../judge/measures/assertions.ts';
import { measures } from '../../../judge/measures/index.ts';
import {
  faultAt,
  finalReadEvents,
  goodProbes,
  literalHistory,
  probeEvents,
} from '../../../judge/measures/testing/literal-history.ts';
import { virtualClock } from '../../../platforms/simulated/virtual-clock.ts';
import type { Arm } from '../diff/arms.ts';
import { isWorthARow } from '../report/format.ts';
import { runGate } from '../run/run-gate.ts';
import { sampledTrialOf } from '../run/sampled-trial.ts';
import type { RunTrial } from '../run/trial-control.ts';
import { simulatedPlan, simulatedRuns } from '../testing/simulated-gate.ts';

interface Server {
  /** The time under load before each fault. */
  readonly waitsMs: number;
  /** A fault loses the writes of this time before it. */
  readonly losesMs: number;
}

function reportWith(faults: number, { waitsMs, losesMs }: Server) {
  const times = Array.from({ length: faults }, (_, index) => (index + 1) * waitsMs);
  const probes = goodProbes(0, faults * waitsMs + 5_000);
  const a = probes.flatMap(({ due }, id) =>
    times.some((t) => due < t && due >= t - losesMs) ? [] : id,
  );
  const history = literalHistory([
    ...times.flatMap((t, index): HistoryEvent[] => [
      { t: t - 100, type: 'steadiness', index, steady: true, detail: '' },
      faultAt(t, index),
      { t: t + 1, type: 'healed', index, proofs: [] },
    ]),
    ...probeEvents(probes),
    ...finalReadEvents({ a, b: a, c: a }),
    { t: 900_000, type: 'end', outcome: 'complete' },
  ]);
  return reportOf({ ...history, header: { ...history.header, expect: [nothingLost] } }, measures);
}

async function gate(servers: Readonly<Record<Arm, Server>>) {
  const simulation = { scenarios: { a: [{ costs: () => ({ rtoMs: 5_000 }) }] } };
  const clock = virtualClock();
  const run: RunTrial = async (key, control) => {
    const taken = (await simulatedRuns(simulation, clock)(key, control)).samples;
    const samples = taken.map((one) => ({ ...one, assertions: [], findings: [] }));
    return sampledTrialOf(reportWith(samples.length, servers[key.arm]), { key, samples });
  };
  const { judgement } = await clock.run(() =>
    runGate({ plan: simulatedPlan(simulation), clock, run }),
  );
  return { kind: judgement.kind, rows: judgement.comparisons.filter(isWorthARow).length };
}

const ALL = Number.POSITIVE_INFINITY;

test.for([
  [ALL, ALL, 'pass'],
  [1_000, 1_000, 'pass'],
  [1_000, 2_000, 'fail'],
  [1_000, ALL, 'fail'],
] as const)(
  'a loss of %d ms against one of %d ms is a %s in one row, whichever arm waits longer',
  async ([before, after, kind]) => {
    for (const [one, other] of [
      [6_000, 15_000],
      [15_000, 6_000],
    ] as const) {
      const result = await gate({
        baseline: { waitsMs: one, losesMs: before },
        candidate: { waitsMs: other, losesMs: after },
      });
      expect(result).toMatchObject({ kind, rows: 1 });
    }
  },
);
