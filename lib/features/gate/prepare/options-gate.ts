import { mkdirSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import type { Scenario } from '../../../core/model/scenario.ts';
import { newRunId } from '../../../run/run-id.ts';
import { changedScenario, type OptionChanges } from '../../../scenario/files/changed-scenario.ts';
import { readScenario } from '../../../scenario/files/read-scenario.ts';
import { describeBaseline } from '../diff/baseline.ts';
import { type Change, patchOf } from '../diff/patches.ts';
import { planSampling } from '../plan/sampling.ts';
import type { GatePreview } from '../report/report.ts';
import { type ArmOfRun, type TrialRunOptions, trialRunner } from '../run/trial-runner.ts';
import type { PrepareGateOptions } from './files-gate.ts';
import type { ReadyGate } from './ready-gate.ts';

export interface OptionsGate
  extends Omit<PrepareGateOptions, 'baseline' | 'candidate'>,
    Pick<ArmOfRun, 'profile' | 'config'> {
  readonly settings: OptionChanges;
  /** The name of the change in reports. */
  readonly candidate: string;
  readonly run: TrialRunOptions;
}

/**
 * Prepares a gate that changes scenario options instead of product files. The candidate is written
 * as its own scenario file.
 */
export function prepareOptionsGate(options: OptionsGate): ReadyGate {
  const { scenarios, settings, profile, config = {}, candidate } = options;
  const { pairs, seed, margin, budgetMs, again, reports } = options;
  const startedAt = new Date();
  const id = newRunId(startedAt);
  const folder = join(reports, `gate-${id}`);
  const arms = scenarios.map((scenario) => {
    const path = join(folder, 'files', scenario.name, 'candidate.yaml');
    mkdirSync(join(path, '..'), { recursive: true });
    const { before, after } = changedScenario(scenario, settings, join(path, '..'));
    writeFileSync(path, after);
    const change = changeOf(scenario, before, after);
    return { baseline: scenario, candidate: readScenario(relative(process.cwd(), path)), change };
  });
  const unpredicted = scenarios.map((scenario) => ({ scenario, times: [] }));
  const preview: GatePreview = {
    id,
    startedAt: startedAt.toISOString(),
    budgetMs,
    again,
    plan: { ...planSampling(unpredicted, []), pairs, seed, margin },
    baseline: describeBaseline(
      profile === undefined ? { kind: 'own' } : { kind: 'profile', name: profile },
    ),
    candidate,
    changes: arms.map(({ change }) => change),
    settings: [],
    differences: [],
    caveats: [],
    translations: [],
    notRead: [],
    kept: [],
    gone: [],
    predictions: [],
    notPredicted: [],
    durability: [],
  };
  const run = trialRunner(
    arms.flatMap((one) => [one.baseline, one.candidate]),
    options.run,
    ({ scenario: name, arm }) => {
      const scenario = arms.find(({ baseline }) => baseline.name === name)?.[arm];
      if (scenario === undefined) throw new RangeError(`no arms of ${name}`);
      return { scenario, reports: join(folder, 'runs'), profile, config };
    },
  );
  return { preview, folder, run };
}

function changeOf(scenario: Scenario, before: string, after: string): Change {
  const path = `${scenario.name}.yaml`;
  const patch = patchOf({ path, from: `baseline/${path}`, before, after });
  return { system: 'scenario', path, patch };
}
