import { createHash } from 'node:crypto';
import { ownFiles } from '../../../configuration/files.ts';
import { readLayer } from '../../../configuration/read/read-layer.ts';
import { withProfile } from '../../../configuration/text/profiles.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { chooseScenarios } from '../../../run/selection/suites.ts';
import type { Arms } from '../diff/arms.ts';
import { armsOfScenarios } from '../diff/compare-files.ts';
import { fingerprint } from './fingerprint.ts';
import type { Mutation } from './mutation.ts';
import { filesOf } from './read.ts';
import type { DigestedMutation } from './table.ts';

/** A mutation with its scenarios and its digest. */
export interface ResolvedMutation extends DigestedMutation {
  readonly scenarios: readonly Scenario[];
}

/**
 * Finds a mutation's scenarios, and computes a digest of all inputs of its runs. Throws
 * `UsageError` for an unknown scenario.
 */
export function resolveMutation(mutation: Mutation, known: readonly Scenario[]): ResolvedMutation {
  const scenarios = chooseScenarios(known, mutation.scenarios);
  const made = scenarios.map((scenario) => [
    factsOf(scenario),
    mutation.baseline,
    ...armsIn(mutation, scenario),
  ]);
  const digest = createHash('sha256').update(JSON.stringify(made)).digest('hex').slice(0, 12);
  return { mutation, scenarios, digest };
}

/** The configuration of both arms, without comments. */
function armsIn(mutation: Mutation, scenario: Scenario): readonly unknown[] {
  const { settings, baseline } = mutation;
  if (settings === undefined) {
    return mutationArms(mutation, [scenario]).flatMap(({ files }) => [
      fingerprint(files.baseline),
      fingerprint(files.candidate),
    ]);
  }
  return [fingerprint(ownFiles(withProfile(scenario, baseline))), settings];
}

/** Both arms of a mutation that changes files, whether or not it changes a run. */
export const mutationArms = (mutation: Mutation, scenarios: readonly Scenario[]): readonly Arms[] =>
  armsOfScenarios(scenarios, {
    baseline: { kind: 'profile', name: mutation.baseline },
    candidate: readLayer(mutation.name, filesOf(mutation)),
  });

/** The parts of a scenario that are plain data. */
const factsOf = ({ topology, workloads, schedule, expect, timing }: Scenario) => ({
  topology: topology.settings,
  workloads,
  schedule,
  expect,
  timing,
});
