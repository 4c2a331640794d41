import type { Scenario } from './scenario.ts';
import type { Blow } from './schedule.ts';

/** A scheduled fault with its original position in the scenario, from 0. */
export interface KeptBlow {
  readonly was: number;
  readonly blow: Blow;
}

/** All faults of a scenario, with their positions. */
export const blowsOf = ({ schedule }: Pick<Scenario, 'schedule'>): readonly KeptBlow[] =>
  schedule.map((blow, was) => ({ was, blow }));

/**
 * A copy of the scenario with only these faults. Assertions about a removed fault are removed too.
 */
export function withSchedule(scenario: Scenario, kept: readonly KeptBlow[]): Scenario {
  const positions = new Map(kept.map(({ was }, position) => [was, position]));
  return {
    ...scenario,
    schedule: kept.map(({ blow }) => blow),
    expect: scenario.expect.flatMap((expectation) => {
      if (expectation.blow === undefined) return [expectation];
      const blow = positions.get(expectation.blow);
      return blow === undefined ? [] : [{ ...expectation, blow }];
    }),
  };
}
