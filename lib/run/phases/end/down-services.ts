import { allAfterSettled } from '../../../core/async/all-after-settled.ts';
import type { Clock } from '../../../core/async/clock.ts';
import { HarnessError } from '../../../core/errors/errors.ts';
import { refusalIn } from '../../../core/text/refusals.ts';
import type { DownService } from '../../../history/format/run-events.ts';
import type { Timeline } from '../../../history/timeline.ts';
import type { Machine } from '../../../model/cluster/machine.ts';
import type { Service, ServiceState } from '../../../model/cluster/service.ts';
import type { Fencing } from '../../../model/scenario/fencing.ts';
import type { RecoveryWait } from '../health.ts';
import type { Observer } from '../observer.ts';
import { type DamagedCluster, rejectionOf } from './rejected.ts';

export interface DownCheckOptions {
  readonly clock: Clock;
  readonly timeline: Timeline;
  readonly observers: readonly Observer[];
  readonly fencing?: Fencing | undefined;
  readonly formed?: DamagedCluster;
}

/** The services that are expected to run, with their states before the faults or the restart. */
export type RunningServices = ReadonlyMap<Service, ServiceState>;

export const LAST_LINES = 5;

/** The services that run now. Only those can fail to come back. */
export async function runningServicesOf(machines: readonly Machine[]): Promise<RunningServices> {
  const all = await allAfterSettled(
    machines
      .flatMap(({ services }) => services)
      .map(async (service) => [service, await service.state()] as const),
  );
  return new Map(all.filter(([, { running }]) => running));
}

const POLL_MS = 200;

/**
 * Waits while a supervisor is starting a service, because no client may depend on that service. A
 * start counts as progress and extends the wait, unless the service has already exited twice.
 * Resolves to whether a service became ready meanwhile.
 */
export async function untilStarted(
  expectedServices: RunningServices,
  { dueAt, latestAt }: Omit<RecoveryWait, 'startedAt'>,
  { clock, signal }: { readonly clock: Clock; readonly signal?: AbortSignal | undefined },
): Promise<boolean> {
  const getsReady = async (service: Service): Promise<boolean> => {
    for (let polls = 0; ; polls += 1) {
      const { facts, lastExit, running } = await service.state();
      const phase = facts?.['container'];
      if (phase !== 'starting' && phase !== 'restarting') return running && polls > 0;
      if (clock.now() >= ((lastExit?.number ?? 0) < 2 ? latestAt : dueAt)) return false;
      await clock.sleep(POLL_MS, signal);
    }
  };
  const supervised = [...expectedServices.keys()].filter(({ supervisor }) => supervisor);
  return (await allAfterSettled(supervised.map(getsReady))).includes(true);
}

/** The expected services that are down now, with their last log lines. */
export async function downAmong(
  expectedServices: RunningServices,
  options: DownCheckOptions,
): Promise<readonly DownService[]> {
  const { observers, timeline } = options;
  const own = await allAfterSettled(
    [...expectedServices].map(async ([service, before]) => ({
      service,
      found: await troubleOf(service, before, options).catch(unlessRemoved),
    })),
  );
  const bySystem = Map.groupBy(own, ({ service }) => `${service.machine} ${service.system}`);
  const downOn = async (services: typeof own) => {
    const [first] = services;
    if (first === undefined) return [];
    const { machine, system } = first.service;
    const observer = observers.find((one) => one.system === system);
    const observed = observer && observedTrouble(observer, first.service, options);
    const troubled = services.flatMap(({ service, found }) =>
      found === undefined ? [] : [{ service, ...found, since: observed?.since ?? found.since }],
    );
    if (troubled.length > 0 || observed === undefined) return troubled;
    if (await observer?.lacksOnlyStatus?.(machine)) return [];
    // An observer sees a system on a machine as a whole, so the problem is attributed to its first
    // service.
    return [{ service: first.service, ...observed }];
  };
  const down = (await allAfterSettled([...bySystem.values()].map(downOn))).flat();
  return allAfterSettled(
    down
      // The cluster itself has ordered a fenced machine to be off.
      .filter(({ service }) => options.fencing?.keepsOff(service.machine) !== true)
      .map(async ({ service, since, ...how }) => ({
        machine: service.machine,
        service: service.name,
        ...how,
        // A service that was never started has not seen its files.
        ...(how.notRestarted === undefined && rejectionOf(service, options.formed)),
        sinceMs: timeline.at(since),
        // The lines from before a power cut do not explain why a container was not started again.
        lastLines: (how.notRestarted === undefined || service.supervisor !== undefined
          ? ((await service.lastLines().catch(unlessRemoved)) ?? [])
          : []
        )
          .filter((line) => line.trim() !== '')
          .slice(-LAST_LINES),
      })),
  );
}

interface Trouble extends Omit<DownService, 'machine' | 'service' | 'sinceMs' | 'lastLines'> {
  /** A clock time. */
  readonly since: number;
}

/** What Docker and the port show: the process has ended, or it was started again and does not listen. */
async function troubleOf(
  service: Service,
  before: ServiceState,
  { clock }: DownCheckOptions,
): Promise<Trouble | undefined> {
  const {
    running,
    exitCode,
    startedAt,
    endedAt,
    finished,
    notRestarted,
    leftDown,
    lastExit,
    facts,
  } = await service.state();
  if (finished === true) return undefined;
  const onClock = (wallTime = clock.wallTime()) => clock.now() - (clock.wallTime() - wallTime);
  if (!running)
    return {
      state: 'exited',
      exitCode,
      since: onClock(endedAt),
      ...(notRestarted ? { notRestarted } : leftDown && { leftDown }),
    };
  if (facts?.['container'] !== 'starting') {
    if (startedAt === before.startedAt || service.port === undefined) return undefined;
    if ((await service.reach()) === 'accepts') return undefined;
  }
  const since = onClock(startedAt);
  // A unit may spend nearly all of a crash loop in its start. A slow host does not explain that.
  const isLooping =
    service.supervisor &&
    lastExit &&
    lastExit.number > 2 &&
    clock.now() - lastExit.at < 1.5 * lastExit.afterMs;
  return isLooping
    ? { state: 'exited', exitCode: lastExit.code, crashLoop: true, since }
    : { state: 'silent', since };
}

function observedTrouble(
  { latest, downSince }: Observer,
  service: Service,
  { formed }: DownCheckOptions,
): Trouble | undefined {
  const { machine } = service;
  const since = downSince(machine);
  if (since === undefined) return undefined;
  const { reachable, outside, needsOperator, isRefused } = latest.get(machine) ?? {};
  const refusal = refusalIn(latest.get(machine));
  if (reachable !== true)
    return { state: 'silent', since, ...(refusal && { refusal }), ...(isRefused && { isRefused }) };
  if (outside !== undefined)
    return { state: 'no-primary', outside, since, ...(needsOperator && { needsOperator }) };
  // If there is a primary, a node without a role may be a spare.
  const hasPrimary = [...latest.values()].some(({ role }) => role === 'primary');
  return hasPrimary && !rejectionOf(service, formed) ? undefined : { state: 'no-primary', since };
}

/** The owner of an attached project may remove a container. That is not the product's failure. */
export function unlessRemoved(error: unknown): undefined {
  if (error instanceof HarnessError && error.code === 'CONTAINER_GONE') return undefined;
  throw error;
}
