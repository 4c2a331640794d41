import { existsSync, statSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { checkOut } from '../../clusters/project/revision.ts';
import { deploymentTopology } from '../../clusters/project/topology.ts';
import { UsageError } from '../../core/errors/errors.ts';
import { distinct } from '../../core/lists.ts';
import { isWithin } from '../../core/user-files/paths.ts';
import { PROJECT_FILE } from '../../core/user-files/project-file.ts';
import { type CopyOf, readingCopy } from '../../model/deployment/copy-of.ts';
import { ProjectRejectedError } from '../../model/deployment/project.ts';
import { counterpart, type ProjectFolders, rootsOf } from '../../model/deployment/versions.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { deploymentIn, deploymentOf } from '../../platforms/index.ts';
import { scenariosAt } from '../../run/selection/from-arguments.ts';
import { chooseScenarios } from '../../run/selection/suites.ts';
import { withTopologyOptions } from '../../scenario/files/changed-scenario.ts';
import { readScenarios } from '../../scenario/files/read-scenario.ts';
import { type AcceptPattern, ALL_DOCUMENTATION } from '../diff/accept.ts';
import {
  addedGateSettings,
  editOfProjectFile,
  gateSettingsIn,
} from '../diff/project/project-file.ts';
import { VerdictWithoutRuns } from '../diff/verdict-without-runs.ts';
import { eachOnce } from '../plan/scenario-sets.ts';
import { partsOf } from './joined-scenarios.ts';
import { retiredServices } from './project-retired.ts';
import {
  isPresent,
  type KeptScenarios,
  keptScenarios,
  optionsOf,
  pathsAt,
  type ScenarioArms,
  scriptsOf,
  sharesTopology,
} from './project-scenarios.ts';

/** The scenarios of a gate, the changes of blackstart.yaml, and the folders of the two versions. */
export interface ProjectArms extends KeptScenarios {
  readonly folders: ProjectFolders;
  /**
   * All scenarios of the baseline. Without a blackstart.yaml, it has those that it gets from the
   * candidate.
   */
  readonly baselines: readonly Scenario[];
  /** A change cannot accept itself, so the candidate's `gate.accept` is not among them. */
  readonly accept: readonly AcceptPattern[];
  /** See `retiredServices`. */
  readonly retired: readonly string[];
}

interface ProjectArmsOptions {
  /** A folder, or a git revision of the candidate's repository. */
  readonly baseline: string;
  /** The folder with blackstart.yaml. */
  readonly candidate: string;
  /** Names of that file's scenarios, or other files. By default, all of that file. */
  readonly scenario?: readonly string[] | undefined;
  /** The patterns of `--accept`. */
  readonly accept?: readonly string[] | undefined;
}

/**
 * The scenarios of a folder's blackstart.yaml that start a user's deployment. Empty if it has no
 * such file.
 */
export const projectScenariosIn = (folder: string): readonly Scenario[] =>
  existsSync(join(folder, PROJECT_FILE))
    ? readScenarios(join(folder, PROJECT_FILE)).filter(
        ({ topology }) => deploymentOf(topology) !== undefined,
      )
    : [];

/**
 * Both arms get the candidate's scenarios, and those of the baseline that it has changed or removed.
 * The baseline keeps its own topology if it has a blackstart.yaml, because its services may have other names.
 */
export function projectArms(
  candidates: readonly Scenario[],
  options: ProjectArmsOptions,
): ProjectArms {
  const { baseline, candidate } = options;
  const checkout = checkoutOf(baseline, candidate);
  const project = armsWith(checkout, candidates, options);
  if (checkout === undefined || checkout.links.length === 0) return project;
  // Only the baseline's project says which of the ignored folders it needs as copies.
  const copied = distinct(project.baselines.map(({ topology }) => topology))
    .map(deploymentIn)
    .flatMap(({ platform, plan }) =>
      ofBaseline(baseline, () => platform.unfollowedLinks?.(plan, checkout.links) ?? []),
    )
    .map((link) => relative(checkout.copy, link));
  return copied.length === 0
    ? project
    : armsWith(checkOut(baseline, candidate, copied), candidates, options);
}

function armsWith(
  checkout: ProjectFolders['checkout'],
  candidates: readonly Scenario[],
  { baseline, candidate, scenario: chosen, accept = [] }: ProjectArmsOptions,
): ProjectArms {
  const folder = checkout?.folder ?? resolve(baseline);
  const folders = { baseline: folder, candidate: resolve(candidate), checkout };
  const copyOf = checkout
    ? ([checkout.copy, checkout.top] as const)
    : rootsOf(folder, folders.candidate);
  const read = <T>(act: () => T): T => ofBaseline(baseline, () => readingCopy.run(copyOf, act));
  const own = read(() => projectScenariosIn(folder));
  ofBaseline(baseline, () => assertSamePlatform(own, candidates));
  const removed = own.filter(({ name }) => !candidates.some((one) => one.name === name));
  const known = [...candidates, ...removed];
  const scenarios = chosen === undefined ? candidates : chosenAmong(known, chosen, folders);
  const arms = scenarios
    .filter((one) => !removed.includes(one))
    .map((scenario) => {
      const model = modelOf(scenario, candidates);
      const { topology } =
        (model && (own.find(({ name }) => name === model.name) ?? own[0])) ??
        read(() => movedToBaseline(scenario, folders));
      return { baseline: { ...scenario, topology }, candidate: scenario };
    });
  const apart = arms.filter((one) => modelOf(one.candidate, candidates) === undefined);
  const names = chosen && scenarios.map(({ name }) => name);
  const [before, now] = [gateSettingsIn(folder), gateSettingsIn(folders.candidate)];
  const retired = retiredServices({
    declared: now.retired ?? [],
    accept,
    baselines: [...own, ...arms.map((one) => one.baseline)],
    candidates,
  });
  const kept = keptScenarios(own, { candidates, chosen: names, folders, retired });
  if (arms.length + kept.arms.length === 0) {
    throw new UsageError(
      `--scenario: expected one that fits the candidate, found ${chosen?.join(', ')}`,
      {
        hint: 'Only the baseline has it, and it names a service or a system that the candidate lacks.',
      },
    );
  }
  const isUnused = apart.length === scenarios.length;
  const unused = { status: 'not judged', reason: 'no chosen scenario has its topology' } as const;
  const edits = editOfProjectFile(folders).map((one) =>
    isUnused && one.status === 'exercised' ? { ...one, ...unused } : one,
  );
  const marked = markerOf(copyOf);
  return {
    folders,
    retired,
    accept: [
      ...accept,
      ...(before.accept ?? []).map((one) => ({ ofBaseline: one })),
      ALL_DOCUMENTATION,
    ],
    baselines: [
      ...(own.length > 0 ? own : candidates.flatMap((one) => onBaseline(one, arms))),
      ...apart.map((one) => one.baseline),
    ].map(marked),
    arms: [...arms, ...kept.arms].map((one) => ({ ...one, baseline: marked(one.baseline) })),
    differences: [
      ...(kept.differences.length > 0 ? kept.differences : edits),
      ...addedGateSettings(before, now),
    ],
  };
}

/** The checkout of a baseline that is a git revision. Undefined if it is a folder. */
const checkoutOf = (baseline: string, candidate: string): ProjectFolders['checkout'] =>
  statSync(baseline, { throwIfNoEntry: false })?.isDirectory()
    ? undefined
    : checkOut(baseline, candidate);

/**
 * Adds the option `copyOf` to the baseline's topology, if its platform has that option. Each run
 * reads the topology again in another process, which would not know that the folder is a copy.
 */
function markerOf(copyOf: CopyOf): (scenario: Scenario) => Scenario {
  const marked = new Map<Scenario['topology'], Scenario['topology']>();
  return (scenario) => {
    const { platform } = deploymentIn(scenario.topology);
    if (!platform.pathOptions.includes('copyOf')) return scenario;
    const topology =
      marked.get(scenario.topology) ??
      deploymentTopology(platform).recipe.make({ ...optionsOf(scenario), copyOf });
    marked.set(scenario.topology, topology);
    return { ...scenario, topology };
  };
}

/** A scenario on the baseline's topology. Empty if no chosen scenario shares its own. */
function onBaseline(scenario: Scenario, arms: readonly ScenarioArms[]): readonly Scenario[] {
  const arm = arms.find(({ candidate }) => sharesTopology(candidate, scenario));
  return arm === undefined ? [] : [{ ...scenario, topology: arm.baseline.topology }];
}

function assertSamePlatform(own: readonly Scenario[], candidates: readonly Scenario[]): void {
  for (const { name, topology } of candidates) {
    const old = (own.find((one) => one.name === name) ?? own[0])?.topology ?? topology;
    if (old.name === topology.name) continue;
    throw new UsageError(
      `expected the topology ${topology.name}, which the candidate has, found ${old.name}`,
      { hint: 'The gate compares two versions on one platform. Test each with `blackstart run`.' },
    );
  }
}

/** The scenario with the baseline's files. The change may have added a file. */
function movedToBaseline(
  scenario: Scenario,
  { baseline, candidate: from }: ProjectFolders,
): Scenario {
  const { pathOptions } = deploymentIn(scenario.topology).platform;
  const options = optionsOf(scenario);
  const pathsOf = (key: string) => pathsAt(options, key) ?? [];
  const moved = (paths: readonly string[]) =>
    paths.map((path) => counterpart(path, from, baseline)).filter(isPresent);
  const scripts = scriptsOf(scenario).flatMap(([key, path]) =>
    moved([path]).map((own) => [key, own]),
  );
  if (moved(pathsOf(pathOptions[0])).length > 0)
    return withTopologyOptions(scenario, {
      ...Object.fromEntries(pathOptions.map((key) => [key, moved(pathsOf(key))])),
      ...Object.fromEntries(scripts),
    });
  const files = pathsOf(pathOptions[0]);
  throw new UsageError(
    `expected ${files.map((path) => relative(from, path)).join(' or ')}, found no such file`,
    {
      hint: 'The baseline must be another version of the same project.',
    },
  );
}

/** Says that a problem is the baseline's, because its files have the same names as the candidate's. */
export function ofBaseline<T>(name: string, act: () => T): T {
  try {
    return act();
  } catch (cause) {
    if (!(cause instanceof UsageError)) throw cause;
    throw baselineError(name, cause);
  }
}

export const baselineError = (name: string, cause: UsageError): UsageError =>
  new UsageError(`--baseline ${name}: ${cause.message}`, { hint: cause.hint, cause });

/**
 * The known scenarios that these words name, and those of the files that they name.
 *
 * @throws UsageError if a file reuses a name, or does not start the candidate's project
 */
export function chosenAmong(
  known: readonly Scenario[],
  words: readonly string[],
  folders: ProjectFolders,
): readonly Scenario[] {
  const wanted = words.flatMap(
    (word) =>
      known.find(({ name }) => name === word) ??
      scenariosAt(word) ??
      partsOf(word, known) ??
      chooseScenarios(known, [word]),
  );
  const all = eachOnce([...known, ...wanted]);
  for (const one of all) if (!known.includes(one)) assertOnCandidate(one, folders);
  return chooseScenarios(all, [...new Set(wanted.map(({ name }) => name))]);
}

/** Throws unless a scenario starts the candidate's files. Otherwise both arms would run the same project. */
function assertOnCandidate(scenario: Scenario, { baseline, candidate }: ProjectFolders): void {
  const [key] = deploymentOf(scenario.topology)?.platform.pathOptions ?? [];
  const paths = key === undefined ? [] : (pathsAt(optionsOf(scenario), key) ?? []);
  const isOfCandidate = (path: string): boolean =>
    isWithin(path, baseline)
      ? isWithin(candidate, baseline) && isWithin(path, candidate)
      : counterpart(path, candidate, baseline) !== path;
  if (paths.some(isOfCandidate)) return;
  throw new UsageError(
    `--scenario ${scenario.file}: expected a topology with the files of the candidate (${candidate}), found ${paths.join(', ') || scenario.topology.name}`,
    { hint: 'Copy the topology of its blackstart.yaml. Paths are relative to the scenario file.' },
  );
}

/** The scenario of blackstart.yaml whose topology this one has. Undefined if it has a topology of its own. */
const modelOf = (scenario: Scenario, candidates: readonly Scenario[]): Scenario | undefined =>
  candidates.includes(scenario)
    ? scenario
    : candidates.find((one) => sharesTopology(one, scenario));

/**
 * The verdict on a candidate whose project or images cannot be made, although the baseline's were.
 * Rethrows a failure of the harness.
 */
export function unusableCandidate(error: unknown): VerdictWithoutRuns {
  if (!(error instanceof UsageError)) throw error;
  return new VerdictWithoutRuns('fail', `the candidate cannot start: ${error.message}`, []);
}

/**
 * The candidate's scenarios, or the verdict if the platform rejects its project and accepts the
 * baseline's.
 */
export function candidateScenarios(
  candidate: string,
  baseline: string | undefined,
): readonly Scenario[] | VerdictWithoutRuns {
  try {
    return projectScenariosIn(candidate);
  } catch (error) {
    if (!(error instanceof ProjectRejectedError) || baseline === undefined) throw error;
    const folder = checkoutOf(baseline, candidate)?.folder ?? baseline;
    if (ofBaseline(baseline, () => projectScenariosIn(folder)).length === 0) throw error;
    return unusableCandidate(error);
  }
}
