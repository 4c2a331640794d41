import type { Arm } from '../diff/arms.ts';
import type { GatePlan } from '../plan/plan.ts';
import { NOT_PROVISIONED } from '../verdict/early-verdict.ts';
import { type NextRun, nextRun } from '../verdict/rehearsal/next-run.ts';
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
  readonly onRollout?: (title: string, activity: string) => void;
}

/**
 * Provisions the baseline, rehearses the release, and provisions the candidate. Each has the host to
 * itself. The caller stops as soon as a trial decides the verdict.
 */
export async function* beforeSamples(options: BeforeSamplesOptions): AsyncGenerator<GateTrial> {
  const { plan, earlier = [], provision } = options;
  await provision?.('baseline');
  yield* rehearse(options, earlier, ({ isUrgent }) => isUrgent);
  const message = await provision?.('candidate');
  if (message === undefined) return;
  const {
    scenarios: [scenario = ''],
    seed,
  } = plan;
  yield brokenTrial(
    { code: NOT_PROVISIONED, message },
    { scenario, arm: 'candidate', pair: 0, seed },
  );
}

/** Takes the runs that the rehearsals still need, as long as they are wanted. */
export async function* rehearse(
  {
    plan: { rollouts = [], seed, margin },
    run,
    onRollout = () => {},
  }: Omit<BeforeSamplesOptions, 'provision'>,
  earlier: readonly GateTrial[],
  isWanted: (next: NextRun) => boolean,
): AsyncGenerator<GateTrial> {
  const trials = [...earlier];
  for (const planned of rollouts) {
    for (;;) {
      const next = nextRun(planned, trials, margin);
      if (next === undefined || !isWanted(next)) break;
      const { isUrgent: _, ...how } = next;
      const { name: scenario } = planned;
      const pairs = trials.flatMap((one) => (one.scenario === scenario ? one.pair : []));
      const isControl = how.arm === 'baseline';
      const pair = Math.max(-1, ...pairs) + (isControl ? 0 : 1);
      const title = isControl ? `${scenario} without the change` : scenario;
      const trial = await run(
        { ...how, scenario, pair, seed: seed + pair },
        {
          repeats: false,
          next: async () => undefined,
          onSample: () => {},
          onRoom: () => {},
          onActivity: (activity) => onRollout(`${title}, run ${pair + 1}`, activity),
        },
      );
      trials.push(trial);
      yield trial;
    }
  }
}
