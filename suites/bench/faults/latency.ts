import { monotonicClock } from '../../../lib/core/async/clock.ts';
import { seededRandom } from '../../../lib/core/async/random.ts';
import { awaitStartup } from '../../../lib/core/cluster/service-startup.ts';
import { messageOf } from '../../../lib/core/errors/errors.ts';
import type { Proof } from '../../../lib/core/history/format/fault-events.ts';
import type { AnyFault, ConfiguredFault, FaultContext } from '../../../lib/core/model/fault.ts';
import type { Cluster } from '../../../lib/core/model/platform.ts';
import { helperRun } from '../../../lib/platforms/docker/api/labels.ts';
import { repeated, type Timing, timingOf } from '../timing.ts';
import { watchCommands } from './command-watch.ts';
import type { FaultTrial } from './fault-trials.ts';

export interface FaultLatency {
  readonly kind: string;
  /** From the fault's first command to a machine until the injection time that it reports. */
  readonly fromOrder: Timing;
  /** The uncertainty that the fault reports for that time. */
  readonly uncertainty: Timing;
  /** From the call of the fault, including its checks before the injection. */
  readonly fromCall: Timing;
  /** The failed verifications of all rounds. */
  readonly unproven: readonly Proof[];
  /** The errors of failed rounds. These rounds are not in the timings. */
  readonly failed: readonly string[];
}

/** Injects a fault into the second machine as a run does, heals it and verifies both steps. */
export async function faultLatency(
  fault: AnyFault,
  { settings, repeats }: FaultTrial,
  cluster: Cluster,
): Promise<FaultLatency> {
  const bound = fault.bind(settings);
  const results = await repeated(repeats, () => once(bound, cluster));
  const rounds = results.filter((result) => typeof result !== 'string');
  return {
    kind: fault.kind,
    fromOrder: timingOf(rounds.map(({ fromOrderMs }) => fromOrderMs)),
    uncertainty: timingOf(rounds.map(({ uncertaintyMs }) => uncertaintyMs)),
    fromCall: timingOf(rounds.map(({ fromCallMs }) => fromCallMs)),
    unproven: rounds.flatMap(({ unproven }) => unproven),
    failed: results.filter((result) => typeof result === 'string'),
  };
}

interface Round {
  readonly fromOrderMs: number;
  readonly uncertaintyMs: number;
  readonly fromCallMs: number;
  readonly unproven: readonly Proof[];
}

/** Injects and heals the fault once. Returns the error message if the injection fails. */
async function once(fault: ConfiguredFault, cluster: Cluster): Promise<Round | string> {
  const orders = watchCommands(cluster.machines, monotonicClock);
  const context = contextOf(orders.machines, cluster);
  await using cleanUp = new AsyncDisposableStack();
  cleanUp.defer(() => fault.heal(context));
  const calledAt = monotonicClock.now();
  const active = await fault.inject(context).catch(messageOf);
  if (typeof active === 'string') return active;
  const orderedAt = orders.orderedAt();
  if (orderedAt === undefined) throw new RangeError(`${fault.kind} sent no command to any machine`);
  const proofs = [...(await active.prove())];
  await cleanUp.disposeAsync();
  proofs.push(...(await active.proveHealed()));
  for (const service of context.services) await awaitStartup(service, context);
  return {
    fromOrderMs: active.at - orderedAt,
    uncertaintyMs: active.uncertaintyMs,
    fromCallMs: active.at - calledAt,
    unproven: proofs.filter(({ holds }) => !holds),
  };
}

function contextOf(all: FaultContext['machines'], { clients }: Cluster): FaultContext {
  const machines = all.slice(1, 2);
  return {
    id: helperRun('bench').run,
    clock: monotonicClock,
    machines,
    others: all.filter((machine) => !machines.includes(machine)),
    services: machines.flatMap(({ services }) => services),
    clients,
    observations: () => new Map(),
    expectedServices: new Map(),
    reportedState: () => ({}),
    random: seededRandom(1, 'bench'),
  };
}
