import { allAfterSettled } from '../../core/async/all-after-settled.ts';
import { seededRandom } from '../../core/async/random.ts';
import { codeOf, HarnessError, UsageError } from '../../core/errors/errors.ts';
import type { EffectiveSettings } from '../../history/format/run-events.ts';
import type { StepResult } from '../../history/step-result.ts';
import type { HealthCheck } from '../../model/cluster/health-check.ts';
import { describeJob, remediesFor, watchingJobs } from '../../model/cluster/jobs.ts';
import type { Machine } from '../../model/cluster/machine.ts';
import type { Service } from '../../model/cluster/service.ts';
import type { FaultContext } from '../../model/scenario/fault.ts';
import type { Target } from '../../model/scenario/target.ts';
import { checkSetup, type ScheduleAndTopology } from './chaos/check-schedule.ts';
import { possibleTargets } from './chaos/plan-faults.ts';
import { runSetup } from './chaos/run-setup.ts';
import { enterPhase, type RunContext } from './context.ts';
import { type ClusterData, clusterData } from './data/cluster-data.ts';
import { runningServicesOf } from './end/down-services.ts';
import { loadsOn } from './load/loads.ts';
import { createLoadPreparer, type LoadPreparer, prepareProbe } from './load/prepare.ts';
import {
  assertDeploymentRuns,
  type ProvisionedCluster,
  provision,
  reclaimCpus,
  yieldCpus,
} from './provision.ts';
import { inStartOrder } from './start-order.ts';
import { fromSource, withProduct } from './unreadable.ts';

/** A cluster that is ready for its load. Disposing of it heals and removes it. */
export interface FormedCluster extends ProvisionedCluster, AsyncDisposable {
  /** The results of each setup step. */
  readonly setup: readonly (readonly StepResult[])[];
  readonly data: ClusterData;
  readonly loadPreparer: LoadPreparer;
  /** For each system without a workload: a health check that sends one operation. */
  readonly probes: readonly HealthCheck[];
  readonly settings: readonly EffectiveSettings[];
  /** The services that ran before the first fault. */
  readonly firstServices: readonly Service[];
  /** The services that must run at the end. Faults and steps may change them. */
  readonly expectedServices: FaultContext['expectedServices'];
  /** The services that have had a file damaged, as `machine/service`. */
  readonly damaged: Set<string>;
}

/**
 * The phase `form`: creates the machines, forms and fills their systems, and prepares the workloads. Resolves to
 * undefined if a system does not take its data.
 */
export async function form(context: RunContext): Promise<FormedCluster | undefined> {
  enterPhase(context, 'form', `starting the ${context.scenario.topology.name} cluster`);
  await using onFailure = new AsyncDisposableStack();
  const provisioned = await provision(context, onFailure);
  const { cluster, systems } = provisioned;
  await yieldCpus(cluster);
  const data = clusterData(systems, context);
  const setup = await formAndSetUp(context, provisioned, data).catch(async (error: unknown) => {
    throw await withProduct(error, systems, context);
  });
  if (setup === undefined) return undefined;
  await checkClocks(context.scenario, cluster.machines);
  const loadPreparer = await prepareWorkloads(context, provisioned);
  const probes = await prepareProbes(context, provisioned);
  const [settings = []] = await Promise.all([
    context.askSettings?.(systems),
    // Otherwise the data from forming would still be in the page cache when the power is cut.
    ...cluster.machines.map(async ({ disk }) => disk?.sync()),
  ]);
  await reclaimCpus(cluster);
  const expectedServices = new Map(await runningServicesOf(cluster.machines));
  const cleanUp = onFailure.move();
  return {
    ...provisioned,
    setup,
    data,
    loadPreparer,
    probes,
    settings,
    firstServices: [...expectedServices.keys()],
    expectedServices,
    damaged: new Set(),
    [Symbol.asyncDispose]: () => cleanUp.disposeAsync(),
  };
}

async function formAndSetUp(
  context: RunContext,
  provisioned: ProvisionedCluster,
  data: ClusterData,
): Promise<FormedCluster['setup'] | undefined> {
  const { scenario, faults, seed, clock, progress, signal, platform } = context;
  const steps = checkSetup(scenario, faults);
  // A user's cluster may need the setup steps in order to form. Other steps need a formed cluster,
  // so they cannot simply run first.
  const mayFormLater = provisioned.isUsersDeployment && steps.length > 0;
  if (mayFormLater)
    progress('the setup steps wait until the clusters have formed, or for startWithin');
  const formFirst = provisioned.isUsersDeployment ? formBesideJobs : formSystems;
  const timeout = await formFirst(context, provisioned).catch((error: unknown) => {
    if (mayFormLater && isOverdue(error)) return error;
    throw error;
  });
  for (const { system, machines } of provisioned.systems)
    await system.preload?.(machines, { clock, progress, signal, isHostBusy: platform.isBusy });
  if (timeout === undefined && !(await isFilled(context, data))) return undefined;
  const results = await runSetup(steps, {
    ...context,
    ...provisioned,
    random: seededRandom(seed, 'setup'),
    expectedServices: new Map(),
    writeData: data.write,
  }).catch((error: unknown) => Promise.reject(timeout ?? error));
  if (timeout !== undefined) {
    await formSystems(context, provisioned);
    if (!(await isFilled(context, data))) return undefined;
  }
  await data.age(
    steps.flatMap(({ injection }) => injection.fault.settings['restores']?.toString() ?? []),
  );
  return results;
}

const isOverdue = (error: unknown): boolean => ['TIMEOUT', 'STAYS_DOWN'].includes(codeOf(error));

async function isFilled(
  { driver, recorder, timeline }: RunContext,
  data: ClusterData,
): Promise<boolean> {
  const detail = await data.fill();
  if (detail === undefined) return true;
  if (driver.isInteractive)
    throw new UsageError(detail, { hint: 'Correct the cause, or lower `preloadMiB`.' });
  recorder.record({ t: timeline.now(), type: 'steadiness', steady: false, detail });
  return false;
}

/**
 * Forms the systems while it watches the project's set-up jobs. A job that has failed ends the
 * wait. One that has not finished is named as a possible cause of a timeout.
 */
function formBesideJobs(context: RunContext, provisioned: ProvisionedCluster): Promise<void> {
  const { machines, failedJobs = [] } = provisioned.cluster;
  for (const job of failedJobs) context.progress(`warning: ${job}`);
  const services = machines.flatMap((one) => one.services);
  return watchingJobs(services, context, ({ signal, jobs }) =>
    formSystems({ ...context, signal }, provisioned).catch((cause: unknown) => {
      const isLate = isOverdue(cause) || codeOf(cause) === 'LOGIN_REFUSED';
      const suspects = [...jobs().slice(0, 3).map(describeJob), ...failedJobs];
      if (!(cause instanceof HarnessError) || !isLate || suspects.length === 0) throw cause;
      const { code, message, hint, facts } = cause;
      throw new HarnessError(code, [message, ...suspects].join('; '), {
        hint: [hint, ...remediesFor(jobs())].join(' '),
        facts,
        cause,
      });
    }),
  );
}

async function formSystems(
  { clock, progress, signal, platform }: RunContext,
  provisioned: ProvisionedCluster,
): Promise<void> {
  try {
    await inStartOrder(provisioned.systems, ({ system, machines }, otherFailed) =>
      system
        .form(machines, {
          clock,
          progress,
          isHostBusy: platform.isBusy,
          signal: AbortSignal.any([otherFailed, ...(signal === undefined ? [] : [signal])]),
        })
        .catch((error: unknown) => Promise.reject(fromSource(error, { system: system.name }))),
    );
  } catch (error) {
    if (isOverdue(error)) await assertDeploymentRuns(provisioned);
    throw error;
  }
}

async function prepareWorkloads(
  { idle = [] }: RunContext,
  provisioned: ProvisionedCluster,
): Promise<LoadPreparer> {
  const preparer = createLoadPreparer();
  for (const load of provisioned.loads) await preparer.now(load);
  for (const load of loadsOn(idle, provisioned)) await preparer.ahead(load);
  return preparer;
}

/**
 * Prepares the health checks of systems without a workload. An interactive run gets none: the user
 * may start a workload later, which would find their data.
 */
async function prepareProbes(
  { probes = [], driver, clock }: RunContext,
  provisioned: ProvisionedCluster,
): Promise<readonly HealthCheck[]> {
  if (driver.isInteractive) return [];
  return allAfterSettled(loadsOn(probes, provisioned).map((load) => prepareProbe(load, clock)));
}

/**
 * Refuses a `clock-skew` that cannot work, as soon as the programs run. Otherwise the run would
 * fail only at its injection.
 */
export async function checkClocks(
  { schedule, topology }: ScheduleAndTopology,
  machines: readonly Pick<Machine, 'name' | 'clock'>[],
): Promise<void> {
  for (const { fault, target } of schedule) {
    if (fault.kind !== 'clock-skew') continue;
    const names = possibleTargets(target, topology);
    const results = await Promise.allSettled(
      machines
        .filter(({ name }) => names.includes(name))
        .map(async ({ clock }) => clock?.assertSkewable?.()),
    );
    const refusals = results.filter((one) => one.status === 'rejected');
    const [first] = refusals;
    if (first && (refusals.length === results.length || takesAll(target, names)))
      throw first.reason;
  }
}

/**
 * Whether a target certainly selects all of these machines. A role, the seed or a reference may
 * select only one on which the fault works.
 */
const takesAll = ({ selection }: Target, possible: readonly string[]): boolean =>
  selection.select === 'all' ||
  (selection.select === 'named' && selection.names.every((name) => possible.includes(name)));
