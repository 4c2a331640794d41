import { resolve } from 'node:path';
import { systemsOf } from '../../../configuration/files.ts';
import type { FolderOf } from '../../../configuration/predict/predict-fault.ts';
import type { Layer } from '../../../configuration/read/layer.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { whyNotPredicted } from '../../../core/model/versioned.ts';
import { configured } from '../../../run/prepare-run.ts';
import { newRunId } from '../../../run/run-id.ts';
import { withVersions } from '../../../run/selection/with-versions.ts';
import { namesSetting } from '../diff/accept.ts';
import type { Arm, Arms } from '../diff/arms.ts';
import { type Baseline, describeBaseline } from '../diff/baseline.ts';
import { otherDifferences, withEqualOptions } from '../diff/beside-versions.ts';
import { compareFiles } from '../diff/compare-files.ts';
import { durabilityChanges, mayLoseMore } from '../diff/durability-changes.ts';
import { newCaveats } from '../diff/new-caveats.ts';
import { describeNotJudged } from '../diff/summary.ts';
import {
  type ArmVersions,
  changesVersion,
  describeVersions,
  NO_VERSIONS,
} from '../diff/versions.ts';
import type { GatePlan } from '../plan/plan.ts';
import { isLonger, planSampling } from '../plan/sampling.ts';
import { asFileIn, writeAddedFault, writeScenarioFiles } from '../plan/write-scenarios.ts';
import type { GatePreview } from '../report/report.ts';
import { hiddenLosses, hiddenSlowdowns, hiddenStartFailures } from './blind-spots.ts';
import { filesOfRun } from './files-of-run.ts';

export interface PrepareGateOptions
  extends Omit<
    GatePlan,
    'scenarios' | 'sampling' | 'outOfSight' | 'changed' | 'startFailureIsCertain'
  > {
  readonly scenarios: readonly Scenario[];
  readonly baseline: Baseline;
  readonly candidate: Layer;
  readonly versions?: ArmVersions;
  /** The patterns of `--accept`. */
  readonly accept?: readonly string[] | undefined;
  readonly budgetMs: number | undefined;
  /** The folder in which the gate creates its own folder. */
  readonly reports: string;
  /** The command that repeats this gate. */
  readonly again: string;
}

/** A gate that is ready to start, with everything that is known without a run. */
export interface PreparedGate {
  readonly preview: GatePreview;
  readonly arms: readonly Arms[];
  /** The folders with each arm's files, by scenario name. */
  readonly folders: ReadonlyMap<string, Readonly<Record<Arm, FolderOf>>>;
  /** The gate's own folder. */
  readonly folder: string;
  readonly baseline: Baseline;
  readonly versions: ArmVersions;
  /** The systems for which the baseline or the candidate has files or a version. */
  readonly systems: readonly string[];
}

/** Compares the two configurations, writes their files to disk, and predicts recovery times. */
export function prepareGate(options: PrepareGateOptions): PreparedGate {
  const { baseline, candidate, budgetMs, again, reports, pairs, seed, margin } = options;
  const { versions = NO_VERSIONS } = options;
  const isChanged = (scenario: Scenario): boolean => changesVersion(scenario, versions);
  const equalised = options.scenarios.map((one) => withEqualOptions(one, versions));
  const { arms: changed, differences } = compareFiles(
    equalised.map(({ scenario }) => scenario),
    { ...options, isChanged },
  );
  const startedAt = new Date();
  const id = newRunId(startedAt);
  const folder = resolve(reports, `gate-${id}`);
  const chosen = changed.map((one) => {
    // Each run is a process of its own, so it can get changed options only from a file.
    const scenario = options.scenarios.includes(one.scenario)
      ? one.scenario
      : asFileIn(`${folder}/files`, one.scenario);
    if (scenario === undefined) throw new RangeError(`${one.scenario.name} cannot be saved`);
    return writeScenarioFiles({ ...one, scenario }, `${folder}/files`);
  });
  const durability = distinct(
    chosen.flatMap(({ files, folders }) => durabilityChanges(systemsOf(files.candidate), folders)),
  );
  const fitted =
    baseline.kind === 'folder'
      ? writeAddedFault(chosen, { margin, durability }, `${folder}/files`)
      : [];
  const arms = [...fitted, ...chosen];
  const systems = [
    ...new Set([...configuredSystems(baseline, candidate), ...Object.keys(versions.candidate)]),
  ];
  // The lists of known settings are those of the default versions. A chosen version decides for itself.
  const isExact = systems.every((system) => system in versions.candidate);
  const caveats = newCaveats(
    candidate,
    baseline.kind === 'folder' ? baseline.layer : undefined,
  ).filter(({ mayBeOfOtherVersion, isSlip }) => !(isExact && (mayBeOfOtherVersion || isSlip)));
  const scenarios = arms.map(({ scenario }) => scenario);
  const named = describeVersions(scenarios, versions);
  const alsoDiffers = chosen
    .filter(({ scenario }) => isChanged(scenario))
    .flatMap(({ scenario, folders }) => {
      const files = filesOfRun(scenario, folders.baseline, { baseline, systems });
      const on = (arm: Arm): Scenario =>
        configured(scenario, { ...files, versions: versions[arm] });
      return otherDifferences({ baseline: on('baseline'), candidate: on('candidate') });
    });
  const keptEqual = equalised.flatMap((one) => one.keptEqual);
  // The formulas still plan the faults for another version, because that can only add evidence.
  const isPredicted = scenarios.every((scenario) =>
    Object.values(versions)
      .map((choices) => withVersions(scenario, choices).topology)
      .every((topology) => topology.systems.every(({ name }) => !whyNotPredicted(topology, name))),
  );
  const settings = distinct(arms.flatMap((one) => one.settings));
  const notJudged = describeNotJudged(differences);
  const outOfSight = [
    ...hiddenStartFailures(caveats),
    ...arms.flatMap(({ times }) => hiddenSlowdowns(times, margin)),
    ...hiddenLosses(durability, settings),
    ...(notJudged === undefined ? [] : [notJudged]),
  ];
  const isAcceptable = (where: string): boolean =>
    (options.accept ?? []).some((pattern) => namesSetting(pattern, where)) &&
    !durability.some((one) => mayLoseMore(one) && namesSetting(one.knob, where));
  const layers = [candidate, ...(baseline.kind === 'folder' ? [baseline.layer] : [])];
  const predictions = arms.flatMap(({ times }) => times);
  // A user who has made a timer longer wants to know whether that is within the margin, so noise
  // gets no extra allowance then.
  const { allowsNoise: _, ...strictly } = margin;
  const preview: GatePreview = {
    id,
    startedAt: startedAt.toISOString(),
    budgetMs,
    again,
    plan: {
      ...planSampling(arms, durability),
      pairs,
      seed,
      margin: predictions.some(isLonger) ? strictly : margin,
      outOfSight,
      changed: settings.filter(({ where }) => !isAcceptable(where)),
      ...((isExact || caveats.some(({ isSlip }) => isSlip)) && { startFailureIsCertain: true }),
    },
    baseline: describeBaseline(baseline),
    candidate: candidate.folder,
    ...(named && { versions: named }),
    ...(scenarios.some(isChanged) && {
      besideVersions: { keptEqual, alsoDiffers: distinct(alsoDiffers) },
    }),
    changes: distinct(arms.flatMap(({ changes }) => changes)),
    settings,
    differences,
    caveats,
    translations: distinct(arms.flatMap(({ translations }) => translations)),
    notRead: distinct(layers.flatMap(({ passedOver }) => passedOver)),
    kept: distinct(arms.flatMap(({ kept }) => kept)),
    gone: distinct(arms.flatMap(({ gone }) => gone)),
    predictions: isPredicted ? predictions : [],
    notPredicted: isPredicted ? arms.flatMap((one) => one.notPredicted) : [],
    durability,
    added: fitted.map(({ scenario: { name, title } }) => `${name}: ${title}`),
  };
  const folders = new Map(arms.map((one) => [one.scenario.name, one.folders]));
  return { preview, arms, folders, folder, baseline, versions, systems };
}

const configuredSystems = (baseline: Baseline, candidate: Layer): readonly string[] => {
  const layers = [candidate, ...(baseline.kind === 'folder' ? [baseline.layer] : [])];
  return distinct(layers.flatMap(({ files }) => files.map(({ system }) => system)));
};

/** Removes duplicates: several scenarios may have the same difference. */
const distinct = <T>(all: readonly T[]): readonly T[] => [
  ...new Map(all.map((one) => [JSON.stringify(one), one])).values(),
];
