import type { Configs } from '../clusters/config-files/with-config.ts';
import { missingImages } from '../clusters/project/input-record.ts';
import { settingsWithUsersFiles } from '../configuration/apply/replaced-options.ts';
import { awaitedTimers } from '../configuration/predict/periodic-timers.ts';
import {
  type FaultPrediction,
  predictionsOf,
} from '../configuration/predict/system-predictions.ts';
import { overlayWarnings } from '../configuration/warnings/host-specific-overlays.ts';
import { UsageError } from '../core/errors/errors.ts';
import { sum } from '../core/lists.ts';
import { formatMs } from '../core/text/duration.ts';
import { faultsAndSteps } from '../faults/index.ts';
import type { Assertion } from '../history/format/assertion.ts';
import type { Header } from '../history/format/header.ts';
import { scopeOf } from '../model/scenario/fault.ts';
import type { Scenario } from '../model/scenario/scenario.ts';
import { entryName, isStep } from '../model/scenario/step.ts';
import type { Environment } from '../platforms/docker/api/endpoint.ts';
import { diskStoreMedium } from '../platforms/docker/disks/store.ts';
import { wantsDisks } from '../platforms/docker/docker-platform.ts';
import { deploymentOf } from '../platforms/index.ts';
import { headerOf } from '../scenario/header.ts';
import { capabilitiesFor, checkSchedule } from './phases/chaos/check-schedule.ts';
import { type PlannedTargets, planFaults } from './phases/chaos/plan-faults.ts';
import { entrySpans, type PhaseSpans, phaseSpans } from './phases/durations.ts';
import { dataModelOf } from './phases/load/loads.ts';
import {
  type CapabilityChecker,
  type CapabilityStatus,
  capabilityChecker,
} from './preflight/capabilities.ts';
import { checkDiskFaults } from './preflight/check-disk-faults.ts';
import { refusalOf } from './preflight/check-scenario.ts';
import { memoryWarnings, needsWithData } from './preflight/data-size.ts';
import { historyMiBOf, lackOfSpace } from './preflight/run-size.ts';
import { unappliedSettings } from './preflight/unapplied-settings.ts';
import { assertHasSecrets, configured } from './prepare-run.ts';
import { newSeed } from './run-id.ts';
import { type VersionChoices, versionFlags } from './selection/with-versions.ts';
import { type EarlierRuns, type EarlierRunsFinder, earlierRunsIn } from './store/earlier-runs.ts';

/** The plan for one fault. */
export interface FaultPlan {
  /** The number in reports, from 1. */
  readonly number: number;
  readonly entry: Header['schedule'][number];
  /** The seeded delay that is added to its time, in ms. */
  readonly jitterMs: number;
  readonly whom: PlannedTargets;
  /** Says that the fault affects more than the service that its target names. */
  readonly note: string | undefined;
  /** The limits on recovery times that apply to it. */
  readonly expected: readonly Assertion[];
  readonly predicted: readonly FaultPrediction[];
  /** What prevents a prediction: an invalid value, or another entry of the schedule. */
  readonly unpredicted?: string;
}

/** What a run would do, as far as that is known in advance. */
export interface RunPlan {
  readonly header: Header;
  readonly faults: readonly FaultPlan[];
  /** When the nodes' data is read at the end. Undefined if the run would be rejected. */
  readonly finalReads: 'never' | 'once' | 'around-restart' | undefined;
  /** Why the run would be rejected. Undefined if it would start. */
  readonly refused: UsageError | undefined;
  /** Settings that may not do what the user intends. Each warning has several lines. */
  readonly warnings: readonly string[];
  /** The maximum memory that all its machines need. */
  readonly memoryMiB: number;
  /** The predicted size of its history. */
  readonly historyMiB: number;
  readonly host: readonly CapabilityStatus[];
  readonly spans: PhaseSpans;
  readonly earlier: EarlierRuns;
}

export interface PlanOptions {
  readonly seed?: number | undefined;
  readonly suites?: string | undefined;
  readonly config?: Configs | undefined;
  readonly profile?: string | undefined;
  readonly versions?: VersionChoices | undefined;
  readonly reports?: string;
  /** Several plans can share one finder, so that each stored run is read only once. */
  readonly findEarlier?: EarlierRunsFinder;
  readonly env?: Environment;
  /** Several plans can share one checker, so that the host is checked only once. */
  readonly checkCapabilities?: CapabilityChecker;
}

/** Makes all checks that a run makes before it starts, and starts nothing. */
export async function planRun(
  wanted: Scenario,
  {
    seed = newSeed(),
    suites,
    config = {},
    profile,
    versions,
    reports = 'reports',
    findEarlier = earlierRunsIn(reports),
    env = process.env,
    checkCapabilities = capabilityChecker(env),
  }: PlanOptions = {},
): Promise<RunPlan> {
  assertHasSecrets(wanted);
  const scenario = configured(wanted, { config, profile, versions });
  const { topology } = scenario;
  checkDiskFaults(scenario);
  awaitedTimers(scenario);
  const checked = checkSchedule(scenario, faultsAndSteps);
  const needs = capabilitiesFor(scenario, faultsAndSteps);
  const scopes = checked.map(({ fault, injection }) => scopeOf(fault, injection.target));
  const header = headerOf(scenario, {
    run: 'plan',
    seed,
    startedAt: 0,
    versions: {},
    suites,
    config,
    profile,
    moreFlags: versionFlags(versions),
  });
  const planned = planFaults(scenario, seed);
  const jitters = planned.map(({ jitterMs }) => jitterMs);
  const refused = refusalOf(scenario);
  // Only warnings, because the run may be on another host.
  const deployment = deploymentOf(topology);
  const lacking = [
    lackOfSpace(scenario, reports),
    deployment && (await missingImages([deployment.platform.inputs(deployment.plan)])),
  ];
  const { memoryMiB } = needsWithData(scenario, wantsDisks(needs) ? diskStoreMedium(env) : 'disk');
  return {
    header: {
      ...header,
      topology: { ...header.topology, settings: settingsWithUsersFiles(topology) },
    },
    faults: header.schedule.map((injection, index) => ({
      number: index + 1,
      entry: injection,
      jitterMs: planned[index]?.jitterMs ?? 0,
      whom: planned[index]?.whom ?? { by: 'name', machines: [] },
      note: scopes[index]?.note,
      expected: header.expect.filter((one) => isRecovery(one) && isAbout(one, index)),
      ...predictedOf(scenario, index, jitters),
    })),
    finalReads: refused === undefined ? finalReadsOf(scenario) : undefined,
    refused,
    warnings: [
      ...overlayWarnings(wanted),
      ...unappliedSettings(scenario.topology),
      ...memoryWarnings(scenario, memoryMiB),
      ...lacking.flatMap((one) => (one === undefined ? [] : `${one.message}. ${one.hint}`)),
    ],
    memoryMiB,
    historyMiB: historyMiBOf(scenario),
    host: await checkCapabilities(needs),
    spans: phaseSpans(scenario, jitters),
    earlier: findEarlier({ scenario: scenario.name, topology: topology.name }),
  };
}

function finalReadsOf({ workloads, topology }: Scenario): RunPlan['finalReads'] {
  if (workloads.every((one) => dataModelOf(one, topology.systems).readAll === undefined))
    return 'never';
  return topology.platform?.startsServices ? 'once' : 'around-restart';
}

/** An invalid setting prevents only the prediction. The rest of the plan is still valid. */
function predictedOf(
  scenario: Scenario,
  index: number,
  jitters: readonly number[],
): Pick<FaultPlan, 'predicted' | 'unpredicted'> {
  const injection = scenario.schedule[index];
  try {
    const predicted = injection === undefined ? [] : predictionsOf(injection, scenario.topology);
    if (predicted.length === 0) return { predicted };
    const outageMs = Math.max(...predicted.map(({ prediction }) => prediction.maxMs));
    const unpredicted = interferenceWith(scenario, { index, outageMs, jitters });
    return unpredicted === undefined ? { predicted } : { predicted: [], unpredicted };
  } catch (error) {
    if (error instanceof UsageError) return { predicted: [], unpredicted: error.message };
    throw error;
  }
}

const isRecovery = ({ measure }: Assertion): boolean =>
  measure.startsWith('rto.') || ['longest-outage', 'downtime'].includes(measure);

const isAbout = ({ blow: faultIndex }: Assertion, index: number): boolean =>
  faultIndex === undefined || faultIndex === index;

/** The estimated duration of a run, and what the estimate is based on. */
export interface Estimate {
  readonly leastMs: number;
  readonly mostMs: number;
  readonly because: string;
}

/** Estimates from the scenario, and from earlier runs on this host if there are any. */
export function estimateOf({ spans, earlier }: Pick<RunPlan, 'spans' | 'earlier'>): Estimate {
  const own = [spans.steady, spans.chaos, spans.settle];
  const { around, same } = earlier;
  const aroundMs = around === undefined ? 0 : around.formMs + around.finalMs;
  const totalMs = (end: 'leastMs' | 'mostMs') => sum(own, (span) => span[end]) + aroundMs;
  return {
    leastMs: totalMs('leastMs'),
    mostMs: totalMs('mostMs'),
    because: [
      ...(same === undefined
        ? []
        : [`${runs(same.runs)} on this host took ${formatMs(same.medianMs)} (median)`]),
      'the minimum assumes immediate recovery, and the maximum that every wait times out',
      around === undefined
        ? 'forming and the final reads are not included, because no recent run on this host has measured them'
        : `forming ${formatMs(around.formMs)} and final reads ${formatMs(around.finalMs)}, the median of ${runs(around.runs)} of this topology on this host`,
    ].join('; '),
  };
}

const runs = (count: number): string => (count === 1 ? 'one run' : `${count} runs`);

interface PredictedFault {
  readonly index: number;
  /** The longest outage that is predicted for it. */
  readonly outageMs: number;
  /** The jitter of every entry of the schedule. */
  readonly jitters: readonly number[];
}

/**
 * Why the prediction for a fault does not apply at its place in the schedule. A prediction assumes
 * that the rest of the cluster is healthy, and runs as its files say, until the outage ends.
 */
function interferenceWith(
  scenario: Scenario,
  { index, outageMs, jitters }: PredictedFault,
): string | undefined {
  const { schedule, setup = [] } = scenario;
  const step = setup.findIndex((one) => one.step.kind !== 'wait');
  if (step >= 0) return `setup step ${step + 1} may have changed the cluster`;
  const spans = entrySpans(scenario, jitters);
  const own = spans[index];
  if (own === undefined) return undefined;
  const isRecoveredBetween = (one: number, other: number): boolean => {
    const between = schedule.slice(Math.min(one, other) + 1, Math.max(one, other) + 1);
    const start = between.findLast(({ when }) => !('afterPreviousMs' in when));
    return start !== undefined && 'recoveredWithinMs' in start.when;
  };
  for (const [
    other,
    {
      fault: { kind, settings },
    },
  ] of schedule.entries()) {
    const span = spans[other];
    if (other === index || span === undefined || kind === 'none' || kind === 'wait') continue;
    const name = `${entryName(kind, other)} (${kind})`;
    if (isRecoveredBetween(index, other)) {
      if (other < index && kind === 'exec') return `${name} may have changed the cluster`;
    } else if (span.begin.leastMs > own.begin.leastMs) {
      if (span.begin.leastMs < own.begin.leastMs + outageMs)
        return `${name} may begin during the outage`;
    } else if (isStep(kind) || settings['services'] === 'stopped') {
      return `${name} may have changed the cluster`;
    } else if (span.end.leastMs >= own.begin.leastMs) {
      return `${name} may still be in effect`;
    }
  }
  return undefined;
}
