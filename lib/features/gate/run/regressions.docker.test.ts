import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { readLayer } from '../../../configuration/read/read-layer.ts';
import { fixtureFolder } from '../../../core/package-folder.ts';
import { chooseScenarios, loadScenarios } from '../../../run/selection/suites.ts';
import { readBaseline } from '../diff/baseline.ts';
import { executeGate } from '../execute.ts';
import { defaultMargin } from '../plan/margin.ts';
import { prepareGate } from '../prepare/files-gate.ts';
import { trialRunner } from './trial-runner.ts';

/** Four black starts of each arm, on a busy host. */
const GATE_MS = 1_200_000;

async function gate(baseline: string, candidate: string, scenario: string, pairs: number) {
  const reports = mkdtempSync(join(tmpdir(), 'blackstart-test-'));
  onTestFinished(() => rmSync(reports, { recursive: true }));
  const prepared = prepareGate({
    pairs,
    seed: 1,
    margin: defaultMargin,
    budgetMs: undefined,
    again: '',
    reports,
    baseline: readBaseline(baseline),
    candidate: readLayer('--candidate', candidate),
    scenarios: chooseScenarios(await loadScenarios(), [scenario]),
  });
  const run = trialRunner(prepared, { progress: console.error });
  const { report } = await executeGate(prepared, { run });
  return report;
}

// Writes are lost in random runs. If five of six runs lose one, four pairs suggest a regression in
// 1 of 2,500 gates.
test(
  'a loss that the baseline has too is not blamed on a harmless change',
  async () => {
    const folder = fixtureFolder('field/galera-binlog-sometimes-loses');
    const { judgement, trials } = await gate(
      join(folder, 'before'),
      join(folder, 'after'),
      'galera-black-start',
      4,
    );
    expect(['pass', 'unknown'], judgement.because).toContain(judgement.kind);
    const losing = trials
      .flatMap((trial) => [trial, ...trial.samples])
      .filter(({ findings }) =>
        findings.some(({ measure, span }) => measure.name === 'lost-writes' && span?.atLeast),
      );
    expect(judgement.because.includes('The baseline loses acknowledged writes')).toBe(
      losing.some(({ arm }) => arm === 'baseline'),
    );
  },
  GATE_MS,
);

test(
  'option socket-stats passes, unless the times on this host vary too much to compare',
  async () => {
    const candidate = fixtureFolder('field/haproxy-socket-stats');
    const { judgement, trials } = await gate('hardened', candidate, 'edge-nginx-killed', 10);
    expect(trials.flatMap(({ error }) => error ?? [])).toEqual([]);
    const isOpen =
      trials.some(({ onSlowHost }) => onSlowHost) ||
      judgement.comparisons.some(({ verdict }) => verdict === 'open');
    expect(isOpen ? ['pass', 'unknown'] : ['pass'], judgement.because).toContain(judgement.kind);
  },
  GATE_MS,
);
