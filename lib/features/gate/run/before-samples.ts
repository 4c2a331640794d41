import type { Arm } from '../diff/arms.ts';
import type { GatePlan } from '../plan/plan.ts';
import { NOT_PROVISIONED } from '../verdict/early-verdict.ts';
import type { GateTrial } from '../verdict/trial.ts';
import { brokenTrial } from './trial.ts';
import type { RunTrial } from './trial-control.ts';

export interface BeforeSamplesOptions {
  readonly plan: GatePlan;
  readonly run: RunTrial;
  /** The runs that an earlier attempt of a shard has finished. */
  readonly earlier?: readonly GateTrial[] | undefined;
  /** See `PreparedGate`. */
  readonly provision?: ((arm: Arm) => Promise<string | undefined>) | undefined;
  readonly onRollout?: (activity: string) => void;
}

/**
 * Provisions the baseline, runs the rollouts, and provisions the candidate. Each has the host to
 * itself. The caller stops as soon as a trial decides the verdict.
 */
export async function* beforeSamples({
  plan: { rollouts = [], scenarios, seed },
  run,
  earlier = [],
  provision,
  onRollout = () => {},
}: BeforeSamplesOptions): AsyncGenerator<GateTrial> {
  const keyOf = (scenario: string) => ({ scenario, arm: 'candidate', pair: 0, seed }) as const;
  await provision?.('baseline');
  for (const { name, canRun } of rollouts) {
    if (!canRun || earlier.some(({ scenario }) => scenario === name)) continue;
    yield await run(keyOf(name), {
      repeats: false,
      next: async () => undefined,
      onSample: () => {},
      onRoom: () => {},
      onActivity: onRollout,
    });
  }
  const message = await provision?.('candidate');
  if (message !== undefined)
    yield brokenTrial({ code: NOT_PROVISIONED, message }, keyOf(scenarios[0] ?? ''));
}
