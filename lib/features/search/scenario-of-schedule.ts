import { chaos } from '../../core/model/chaos.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import type { SurvivalPromise } from '../../core/product/survival-promise.ts';
import { seconds } from '../../core/text/duration.ts';
import { rto } from '../../judge/measures/assertions.ts';
import { describeMove } from './describe-move.ts';
import type { GeneratedSchedule } from './generate.ts';

/** No setting predicts the downtime of combined faults. A longer one counts as not recovering. */
const RECOVER_WITHIN_MS = seconds(90);

/**
 * The limit is this much shorter than the recording, so that no recovery is a violation, not
 * unknown.
 */
const SHORT_OF_END_MS = seconds(5);

/** A schedule as a scenario. It asserts the topology's guarantees and that the cluster recovers. */
export function scenarioOfSchedule(promise: SurvivalPromise, made: GeneratedSchedule): Scenario {
  const { topology, workloads, expect } = promise;
  const timing = { recoverWithinMs: RECOVER_WITHIN_MS, ...promise.timing };
  const comesBack = rto.all.atMost(timing.recoverWithinMs - SHORT_OF_END_MS);
  return chaos(`explore-${topology.name}-${made.seed}`, {
    title: `Random: ${made.blows.map(({ move }) => describeMove(move)).join('; ')}`,
    topology,
    workloads,
    schedule: made.blows.map(({ blow }) => blow),
    expect: [...expect, comesBack],
    timing,
  });
}
