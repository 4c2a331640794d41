import { allAfterSettled } from '../../core/async/all-after-settled.ts';
import { HarnessError, messageOf } from '../../core/errors/errors.ts';
import { lastException } from '../../core/errors/stack-traces.ts';
import { unreadableField } from '../../core/errors/unreadable-answer.ts';
import { shortLine } from '../../core/text/short-line.ts';
import type { Machine } from '../cluster/machine.ts';
import type { Service } from '../cluster/service.ts';
import { assertRunning, logName } from '../cluster/service-startup.ts';
import {
  type StartupWaitOptions,
  servicesOf,
  startUnlessRunning,
  stopIfRunning,
  untilAccepts,
  untilRedundant,
} from './forming.ts';
import {
  anyValueOf,
  type FormOptions,
  type Observation,
  type Redundancy,
  type System,
  type Watcher,
} from './system.ts';

/** What a product reports about one machine. */
export interface Status extends Partial<Pick<Observation, 'role' | 'members' | 'unreadable'>> {
  /** Why it does not count towards full redundancy. */
  readonly problem?: string | undefined;
}

export interface PlainSystemOptions
  extends Pick<
    System,
    | 'name'
    | 'after'
    | 'roles'
    | 'minPollIntervalMs'
    | 'dataModels'
    | 'bulk'
    | 'preloadMiB'
    | 'parts'
  > {
  /** Groups of service names. Each starts when the one before accepts connections, and stops before it. */
  readonly startOrder: readonly (readonly string[])[];
  readonly withinMs: number;
  /** Runs at each start of the cluster, when all services accept connections. */
  readonly configure?: (machines: readonly Machine[], options: StartupWaitOptions) => Promise<void>;
  /** Returns the poll of one machine. If that rejects, its message is the machine's problem. */
  readonly statusOf?: (machine: Machine, all: readonly Machine[]) => () => Promise<Status>;
  /** Set if redundancy is full only with exactly one primary. */
  readonly hasPrimary?: true;
}

/** A system that needs no bootstrap. It is redundant if every service listens and no machine has a problem. */
export function plainSystem(options: PlainSystemOptions): System {
  const { startOrder, withinMs, configure, statusOf, hasPrimary, ...system } = options;
  const watch: System['watch'] = (machine, all) => watcherOf(machine, all, options);
  const redundancy: System['redundancy'] = (seen) => redundancyOf(seen, options);
  const form = async (machines: readonly Machine[], how: FormOptions): Promise<void> => {
    const waiting = { ...how, withinMs, assertAlive, everyMs: 250 };
    for (const names of startOrder) {
      how.progress(`starting ${names.join(', ')}`);
      const group = servicesOf(machines, system.name, names);
      await allAfterSettled(group.map(startUnlessRunning));
      for (const service of group) await untilAccepts(service, service.port ?? 0, waiting);
    }
    const services = servicesOf(machines, system.name, startOrder.flat());
    await configure?.(machines, { ...waiting, services });
    how.progress(`waiting for ${system.name} to be redundant`);
    const what = `${system.name} has full redundancy`;
    await untilRedundant(what, machines, { watch, redundancy }, { ...waiting, services });
  };
  const stop = async (machines: readonly Machine[]): Promise<void> => {
    for (const names of startOrder.toReversed()) {
      const group = servicesOf(machines, system.name, names);
      await allAfterSettled(group.map((service) => stopIfRunning(service, withinMs)));
    }
  };
  const reports = { states: anyValueOf('problem'), ...(statusOf === undefined && { roles: [] }) };
  return { ...reports, ...system, form, stop, watch, redundancy };
}

function watcherOf(
  machine: Machine,
  all: readonly Machine[],
  { name, statusOf }: PlainSystemOptions,
): Watcher {
  const services = machine.services.filter(({ system }) => system === name);
  const poll = statusOf?.(machine, all) ?? (async (): Promise<Status> => ({}));
  return {
    observe: async () => {
      const reached = await Promise.all(services.map((service) => service.reach()));
      const down = services.filter((_, index) => reached[index] !== 'accepts');
      const reachable = down.length < services.length;
      const status: Status = reachable
        ? await poll().catch((error: unknown) => ({
            problem: shortLine(messageOf(error)),
            ...unreadableField(error),
          }))
        : {};
      const { role = 'none', members = [], unreadable } = status;
      const problem =
        down.length > 0 ? `${down.map((one) => one.name).join(', ')} down` : status.problem;
      return {
        reachable,
        role,
        members,
        ...(unreadable && { unreadable }),
        state: problem === undefined ? {} : { problem },
      };
    },
    [Symbol.asyncDispose]: async () => undefined,
  };
}

function redundancyOf(
  seen: ReadonlyMap<string, Observation>,
  { hasPrimary }: PlainSystemOptions,
): Redundancy {
  const primaries = [...seen].filter(([, { role }]) => role === 'primary').map(([name]) => name);
  const problems = [
    ...(hasPrimary && primaries.length !== 1
      ? [`primary: ${primaries.join(' and ') || 'none'}`]
      : []),
    ...[...seen].flatMap(([name, { reachable, state }]) => {
      if (!reachable) return `${name} does not respond`;
      return state['problem'] === undefined ? [] : `${name}: ${state['problem']}`;
    }),
  ];
  return { full: problems.length === 0, detail: problems.join('; ') || 'every service is ready' };
}

/** Like `assertRunning`, but for a Python program it quotes the cause, which a traceback has last. */
export async function assertAlive(service: Service): Promise<void> {
  const { running, exitCode } = await service.state();
  if (running) return;
  const cause = lastException(await service.lastLines());
  if (cause === undefined) return assertRunning(service);
  throw new HarnessError(
    'SERVICE_ENDED',
    `${service.machine}/${service.name} ended with code ${exitCode}: ${cause}`,
    { hint: `See the end of ${logName(service)} in the folder of this run.` },
  );
}
