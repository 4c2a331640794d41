import type { Scenario } from '../../core/scenario.ts';
import { STEP_SUMMARY } from '../../harness/announce-run.ts';
import type { RunOptions } from '../../harness/run-scenario.ts';
import { setUpFor } from '../../harness/set-up-for.ts';
import type { RunTrial } from './guide.ts';
import { startTrial } from './start-trial.ts';
import type { TrialKey } from './trial.ts';
import type { TrialOrder } from './trial-order.ts';

export type TrialRunOptions = Pick<RunOptions, 'suites' | 'progress' | 'confirm' | 'signal'>;

/** What differs from run to run. */
export interface ArmOfRun extends Pick<TrialOrder, 'profile' | 'reports'> {
  readonly scenario: Scenario;
  readonly config?: TrialOrder['config'];
}

/** A gate's runs on real containers: what all of them need is set up once, before the first one begins. */
export function trialRunner(
  scenarios: readonly Scenario[],
  { suites, progress = () => {}, confirm, signal }: TrialRunOptions,
  armOf: (key: TrialKey) => ArmOfRun,
): RunTrial {
  const env = { ...process.env };
  // Its own summary is the gate's, not one a run.
  delete env[STEP_SUMMARY];
  const topologies = scenarios.map(({ topology }) => topology);
  // Who names the only subnet that runs may have has room for one.
  const hasSubnets = env['BLACKSTART_SUBNET'] === undefined;
  let ready: Promise<unknown> | undefined;
  return async (key, guide) => {
    const { scenario, config = {}, ...rest } = armOf(key);
    ready ??= setUpFor(topologies, { env, progress, confirm, signal });
    await ready;
    signal?.throwIfAborted();
    const order = { key, scenario: scenario.file ?? scenario.name, suites, config, ...rest };
    return startTrial(order, {
      ...{ env, signal },
      guide: hasSubnets ? guide : { ...guide, onRoom: () => {} },
    });
  };
}
