import { namedScenarios } from '../../harness/named-scenarios.ts';
import { runScenario } from '../../harness/run-scenario.ts';
import { watchRoom } from '../../harness/watch-room.ts';
import { type GateTrial, gateTrialOf } from './trial.ts';
import type { TrialOrder, TrialWord } from './trial-order.ts';

interface Surroundings {
  readonly say: (word: TrialWord) => void;
  readonly signal: AbortSignal;
}

/** Does one run of a gate, and tells what goes on. */
export async function obeyOrder(
  { key, scenario: named, suites, profile, config, reports }: TrialOrder,
  { say, signal }: Surroundings,
): Promise<GateTrial> {
  const [scenario] = await namedScenarios([named], suites);
  if (scenario === undefined) throw new RangeError(`${named} is no scenario`);
  const { report, folder } = await runScenario(scenario, {
    ...{ seed: key.seed, suites, profile, config, reports, signal },
    progress: (activity, detail) => say({ says: 'progress', activity, detail }),
    watch: () => watchRoom(scenario.topology, () => say({ says: 'room' })),
  });
  return gateTrialOf(report, key, folder);
}
