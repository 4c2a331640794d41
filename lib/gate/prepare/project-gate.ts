import { availableParallelism } from 'node:os';
import { join, relative } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { missingImages } from '../../clusters/project/input-record.ts';
import { distinct } from '../../core/lists.ts';
import { shortList } from '../../core/text/wording.ts';
import type { Difference } from '../../core/user-files/difference.ts';
import { PROJECT_FILE } from '../../core/user-files/project-file.ts';
import type { ChangedParts } from '../../model/deployment/changed-parts.ts';
import type { Scenario } from '../../model/scenario/scenario.ts';
import { deploymentIn } from '../../platforms/index.ts';
import { saveScenario } from '../../run/selection/save.ts';
import { readScenario } from '../../scenario/files/read-scenario.ts';
import { type AcceptPattern, withAccepted } from '../diff/accept.ts';
import {
  neverStarted,
  type ProjectArm,
  type ProjectDifferences,
  projectDifferences,
} from '../diff/project/differences.ts';
import { comparedWithRecord } from '../diff/project/recorded-inputs.ts';
import { SHARED } from '../diff/project/shared-inputs.ts';
import { trackedChanges, unreadFiles } from '../diff/project/tracked-files.ts';
import { inOrder, NEXT_NOT_JUDGED, notJudged } from '../diff/summary.ts';
import {
  VerdictWithoutRuns,
  verdictOnDifferences,
  withSuffix,
} from '../diff/verdict-without-runs.ts';
import type { GatePlan } from '../plan/plan.ts';
import { planSampling } from '../plan/sampling.ts';
import type { GateRunOptions } from '../run/container-runner.ts';
import { joinScenarios } from './joined-scenarios.ts';
import {
  createGate,
  type GateOptions,
  type GateParts,
  type PreparedGate,
} from './prepared-gate.ts';
import { ofBaseline, type ProjectArms, unusableCandidate } from './project-arms.ts';
import { isOfBmcs, withBaselineBmcs } from './project-bmcs.ts';
import {
  expectedProvisioningMs,
  machinesOf,
  prepareVersion,
  topologiesOf,
} from './project-platform.ts';
import { grownSystems, isProvisioned, planRehearsals, removedIn } from './project-rehearsal.ts';
import { pathOf, type ScenarioArms } from './project-scenarios.ts';
import { fileNameOf, rehearsalScenario } from './rehearsal-scenario.ts';

export interface ProjectGateOptions extends GateOptions {
  /** The names of the two versions in reports. */
  readonly baseline: string;
  readonly candidate: string;
  readonly rollback?: true | undefined;
  readonly run: GateRunOptions;
}

/**
 * Compares two versions of a deployment, after building their images. Runs are needed if they would
 * differ.
 */
export async function prepareProjectGate(
  given: ProjectArms,
  options: ProjectGateOptions,
): Promise<PreparedGate | VerdictWithoutRuns> {
  const project = withBaselineBmcs(given);
  const compared = await compare(project, options.run);
  if (compared instanceof VerdictWithoutRuns) return compared;
  const { changes, changesRuns, files } = compared;
  const all = await allDifferences(project, compared);
  const { differences } = all;
  if (!changesRuns && !differences.some(({ status }) => status === 'exercised'))
    return withoutRuns(all);
  // Otherwise the candidate's provisioning would fail much later, for a reason that is no fault of the change.
  const missing = await missingImages(compared.inputs.flatMap(Object.values));
  if (missing !== undefined) throw missing;
  return createGate(options, (folder) =>
    partsOf(project, { changes, differences, files }, { ...options, folder }),
  );
}

type ProjectChange = Pick<ProjectDifferences, 'changes' | 'differences' | 'files'>;

/** Plans the runs, and writes their scenarios into the folder. */
function partsOf(
  project: ProjectArms,
  { changes, differences, files }: ProjectChange,
  options: ProjectGateOptions & { readonly folder: string },
): GateParts {
  const { baseline, candidate, folder, rollback, isScreening = false } = options;
  const { arms, accept, retired } = project;
  // Each run is a process of its own, which reads its scenario from a file.
  const save = (scenario: Scenario, arm: string, name: string, file = arm): string => {
    const path = join(folder, scenario.name, `${file}.yaml`);
    saveScenario(path, scenario, [`On the project of the ${arm}: ${name.replaceAll('\n', ' ')}.`]);
    return path;
  };
  const saved = (...what: Parameters<typeof save>): Scenario =>
    readScenario(relative(process.cwd(), save(...what)));
  const joined = joinScenarios(arms);
  const written = distinct([...arms, ...joined], ({ candidate }) => candidate.name).map((one) => ({
    baseline: ofBaseline(baseline, () => saved(one.baseline, 'baseline', baseline)),
    candidate:
      one.candidate.file === undefined
        ? saved(one.candidate, 'candidate', candidate)
        : one.candidate,
  }));
  const rehearsals = planRehearsals(project, {
    fileOf: (one) => save(one, 'candidate', candidate),
    isAccepted: (setting) =>
      withAccepted({ file: setting, setting, change: '', status: 'not judged', reason: '' }, accept)
        .status === 'accepted',
    retired,
    rollback,
  });
  const hasMachines = arms.some((one) => isProvisioned(one.baseline));
  const topologies = distinctArms(arms);
  const { releasedOver, ...machines } = machinesOf(topologies, baseline);
  const { unusable, ...parts } = planChangedParts({ arms, topologies, differences, files, accept });
  const isReleased = isScreening && parts.changedParts?.isWholeChange === true;
  return {
    preview: { baseline, candidate, changes, differences: inOrder([...differences, ...unusable]) },
    plan: {
      ...planSampling(
        joined.map((one) => ({
          scenario: one.candidate,
          times: [],
          grown: grownSystems(one),
          parts: one.parts?.map(({ candidate }) => candidate),
        })),
        [],
      ),
      isProject: true,
      expectedPairs: Math.max(1, availableParallelism() / (hasMachines ? 2 : 1)),
      ...(rehearsals.length > 0 && { rehearsals: rehearsals.map(({ planned }) => planned) }),
      // Removed services count as retired. If that is not declared, the rehearsal is unknown instead of failed.
      retired: distinct([
        ...retired,
        ...arms.flatMap((one) => Object.values(removedIn(one)).flat()),
      ]),
      ...parts,
      ...(hasMachines && {
        provisioningMs: expectedProvisioningMs(topologies, { isReleased, rollback }),
      }),
    },
    runsAnyway: differences.some(isOfBmcs),
    scenarios: arms.map((one) => one.candidate),
    armOf: (key) => {
      const { scenario: name, arm } = key;
      const rehearsal = rehearsals.find(({ planned }) => planned.name === name);
      const scenario = rehearsal
        ? saved(rehearsalScenario(rehearsal, key), 'baseline', baseline, fileNameOf(key))
        : written.find((one) => one.candidate.name === name)?.[arm];
      const sampled = joined.find((one) => arm === 'candidate' && one.candidate.name === name);
      return (
        scenario && { scenario, profile: undefined, releasedOver: sampled && releasedOver(sampled) }
      );
    },
    ...(hasMachines && machines),
  };
}

/** Scenarios usually share their topology, which is then prepared and compared once. */
const distinctArms = (arms: readonly ScenarioArms[]): readonly ScenarioArms[] =>
  distinct(arms, topologiesOf);

async function compare(
  { arms, baselines, folders, accept }: ProjectArms,
  options: GateRunOptions,
): Promise<ProjectDifferences | VerdictWithoutRuns> {
  const armOf = async (scenario: Scenario): Promise<ProjectArm> => {
    // Provisioning takes minutes, and makes no images to compare.
    const prepared = isProvisioned(scenario) ? undefined : await prepareVersion(scenario, options);
    return { ...deploymentIn(scenario.topology), images: prepared?.imageDigests ?? new Map() };
  };
  const steps = [...baselines, ...arms.map(({ candidate }) => candidate)]
    .flatMap(({ setup = [], schedule }) => [
      ...setup.map(({ step }) => step),
      ...schedule.map(({ fault }) => fault),
    ])
    .flatMap(({ settings }) => Object.values(settings).map(String));
  const all: ProjectDifferences[] = [];
  for (const one of distinctArms(arms)) {
    const baseline = await armOf(one.baseline);
    const candidate = await armOf(one.candidate).catch(unusableCandidate);
    if (candidate instanceof VerdictWithoutRuns) return candidate;
    all.push(projectDifferences(baseline, candidate, folders, { accept, steps }));
  }
  const changes = all.flatMap((one) => one.changes);
  const changesRuns = all.some((one) => one.changesRuns);
  return {
    differences: [
      ...all.flatMap((one) => one.differences),
      ...(changesRuns ? neverStarted(arms.map(({ candidate }) => candidate)) : []),
    ],
    changes: distinct(changes, JSON.stringify),
    changesRuns,
    files: all.flatMap((one) => one.files),
    isEdited: all.some((one) => one.isEdited),
    inputs: all.flatMap((one) => one.inputs),
  };
}

interface ChangedPartsOptions {
  readonly arms: readonly ScenarioArms[];
  /** One of the arms for each topology. */
  readonly topologies: readonly ScenarioArms[];
  readonly differences: readonly Difference[];
  /** The mounted or copied files that differ. */
  readonly files: readonly string[];
  readonly accept: readonly AcceptPattern[];
}

/**
 * The parts of the changed files that a run must use, if the platform reports that. If no run can use some of them,
 * only those are returned, because they rule out a pass.
 */
function planChangedParts(
  options: ChangedPartsOptions,
): Pick<GatePlan, 'changedParts'> & { readonly unusable: readonly Difference[] } {
  const { arms, differences, files, accept } = options;
  // blackstart.yaml is left out: both arms get the same scenarios.
  const change = differences.filter(
    ({ file, status }) => status === 'exercised' && file !== PROJECT_FILE,
  );
  const ofFiles = change.filter(({ file }) => files.includes(file));
  const topologies = options.topologies.flatMap(({ baseline, candidate }) => {
    const { platform, plan } = deploymentIn(candidate.topology);
    const parts = platform.changedParts?.(deploymentIn(baseline.topology).plan, plan, ofFiles);
    return parts === undefined ? [] : withAcceptedParts(parts, accept);
  });
  const isWholeChange = topologies.every((one) => one.files.length === change.length);
  // A run reports what a playbook has used only if that playbook is its first step.
  const isDecidedEarly = !arms.some(({ candidate: { schedule } }) =>
    ['playbook', 'apply', 'join'].includes(schedule[0]?.fault.kind ?? ''),
  );
  const [first = [], ...others] = topologies.map((one) =>
    one.files.flatMap(({ parts = [] }) =>
      parts.flatMap((part) => (part.isUnusable ? part.difference : [])),
    ),
  );
  const unusable = notJudged(first).filter((one) =>
    others.every((own) => own.some((other) => isDeepStrictEqual(one, other))),
  );
  return topologies.length === 0 || unusable.length > 0
    ? { unusable }
    : { unusable, changedParts: { topologies, isWholeChange, isDecidedEarly } };
}

function withAcceptedParts(
  { versions, files }: ChangedParts,
  accept: readonly AcceptPattern[],
): ChangedParts {
  const accepted = <Part extends { readonly difference: Difference }>(part: Part): Part => ({
    ...part,
    difference: withAccepted(part.difference, accept),
  });
  return {
    versions,
    files: files.map((file) => ({
      ...accepted(file),
      ...(file.parts && { parts: file.parts.map(accepted) }),
    })),
  };
}

interface AllDifferences {
  readonly differences: readonly Difference[];
  /** Whether the gate has seen any change, even one without an effect. */
  readonly isChange: boolean;
}

/**
 * Adds what the two versions alone do not show: the files that no run reads, and the changes of
 * what they share.
 */
export async function allDifferences(
  project: Pick<ProjectArms, 'accept' | 'arms' | 'differences' | 'folders'>,
  compared: Pick<ProjectDifferences, 'differences' | 'inputs' | 'isEdited'>,
): Promise<AllDifferences> {
  const { accept, arms, folders } = project;
  const found = inOrder([...project.differences, ...compared.differences]);
  const own = found.filter(({ status }) => status !== 'shared');
  const tracked = trackedChanges(folders, [
    join(folders.candidate, PROJECT_FILE),
    ...arms.flatMap(({ candidate }) => pathOf(candidate) || []),
    ...compared.inputs.flatMap(({ baseline, candidate }) => [
      ...baseline.paths,
      ...candidate.paths,
    ]),
  ]);
  const differences = inOrder([
    ...[...own, ...unreadFiles(tracked, own)].map((one) => withAccepted(one, accept)),
    ...(await comparedWithRecord(
      found.filter(({ status }) => status === 'shared'),
      { folders, accept, tracked, own, inputs: compared.inputs.map(({ candidate }) => candidate) },
    )),
  ]);
  const isChange =
    compared.isEdited ||
    tracked.length > 0 ||
    differences.some(({ change }) => change !== SHARED && change !== 'unchanged');
  return { differences, isChange };
}

/**
 * The verdict if both arms would run the same. Such runs could not fail because of the change. If
 * the gate has seen no change at all, the change may be in a shared input without a record, so the
 * verdict is unknown.
 */
export function withoutRuns({ differences, isChange }: AllDifferences): VerdictWithoutRuns {
  const shared = differences.filter(({ status }) => status === 'shared').map(({ file }) => file);
  const identical = differences.some(({ change }) => change === SHARED)
    ? 'all that the gate can compare is identical'
    : 'the resolved project, its mounted files and its images are identical';
  const verdict = verdictOnDifferences(differences, {
    ...(!isChange && { finding: identical }),
    next: NEXT_NOT_JUDGED,
  });
  if (verdict.verdict !== 'pass' || shared.length === 0) return verdict;
  if (isChange)
    return withSuffix(verdict, `; not compared, for lack of a record: ${shortList(shared)}`);
  const because = `no run would differ, but a change may be in what both versions share: ${shortList(shared)}`;
  return new VerdictWithoutRuns('unknown', because, differences, NEXT_SHARED);
}

const NEXT_SHARED =
  'If none of these has changed, add --accept shared. Otherwise give each version its own: commit the file, or pin the image by its digest.';
