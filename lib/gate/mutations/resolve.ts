import { createHash } from 'node:crypto';
import { join, relative } from 'node:path';
import { withProfile } from '../../clusters/config-files/profiles.ts';
import { ownFiles } from '../../configuration/files.ts';
import { packageFolder } from '../../core/package-folder.ts';
import { contentsDigest, filesBelow } from '../../core/user-files/mounted-files.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { chooseScenarios } from '../../run/selection/suites.ts';
import { type GateSets, gateSet } from '../plan/scenario-sets.ts';
import { exampleOf } from './example.ts';
import { filesOf, type Mutation } from './mutation.ts';
import type { DigestedMutation } from './table.ts';

/** Increase it if the gate samples or decides differently. All mutations must then be measured again. */
const METHOD_REVISION = 3;

/** A mutation with its scenarios and its digest. */
export interface ResolvedMutation extends DigestedMutation {
  /** Empty for an example, whose scenarios are among its files. */
  readonly scenarios: readonly Scenario[];
}

/**
 * Finds a mutation's scenarios, and computes a digest of its inputs. Throws `UsageError` for an
 * unknown scenario or set.
 */
export function resolveMutation(
  mutation: Mutation,
  known: readonly Scenario[],
  sets: GateSets,
): ResolvedMutation {
  const { baseline, settings, version, example } = mutation;
  const scenarios = scenariosOf(mutation, known, sets);
  const inputs = JSON.stringify([
    METHOD_REVISION,
    [mutation.scenarios, settings, version, example],
    foldersOf(mutation).map(contentsOf),
    scenarios.map((one) => factsOf(baseline === null ? one : withProfile(one, baseline))),
  ]).replaceAll(`"${packageFolder}`, '"');
  const digest = createHash('sha256').update(inputs).digest('hex').slice(0, 12);
  return { mutation, scenarios, digest };
}

function scenariosOf(
  { example, scenarios, topology, system }: Mutation,
  known: readonly Scenario[],
  sets: GateSets,
): readonly Scenario[] {
  if (example !== undefined) return [];
  return scenarios ? chooseScenarios(known, scenarios) : gateSet(topology ?? system, sets, known);
}

function foldersOf(mutation: Mutation): readonly string[] {
  if (mutation.example === undefined) return [filesOf(mutation)];
  const { project } = exampleOf(mutation.example);
  return [project, join(project, '..', 'images')];
}

const contentsOf = (folder: string): readonly string[] =>
  filesBelow([folder])
    .filter(({ path }) => !/^reports(?:\/|$)|\.md$/.test(relative(folder, path)))
    .map((file) => `${relative(folder, file.path)} ${contentsDigest(file)}`)
    .toSorted();

/** The parts of a scenario that are plain data, and its configuration files. */
function factsOf(scenario: Scenario): readonly unknown[] {
  const { topology, workloads, schedule, expect, timing } = scenario;
  const files = [...ownFiles(scenario)].toSorted();
  return [topology.settings, workloads, schedule, expect, timing, files];
}
