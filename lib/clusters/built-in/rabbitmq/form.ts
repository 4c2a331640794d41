import { allAfterSettled } from '../../../core/async/all-after-settled.ts';
import { eventually, type PollResult } from '../../../core/async/eventually.ts';
import { type Machine, serviceOf } from '../../../model/cluster/machine.ts';
import type { Service } from '../../../model/cluster/service.ts';
import { logName } from '../../../model/cluster/service-startup.ts';
import {
  startUnlessRunning,
  untilAccepts,
  untilRedundant,
} from '../../../model/scenario/forming.ts';
import type { FormOptions, System } from '../../../model/scenario/system.ts';
import { AMQP_PORT } from '../../../protocols/amqp/options.ts';
import { areOneCluster } from '../../../protocols/amqp/watch.ts';
import { RABBITMQ } from './constants.ts';
import { amqpOn } from './protocol.ts';
import { assertNodeRuns } from './versions.ts';

const FORM_WITHIN_MS = 90_000;
/** A node takes 6 to 10 s to stop. One whose queue is stuck (autoheal) never stops. */
const STOP_WITHIN_MS = 30_000;

/**
 * Starts all stopped nodes together, because a node waits for those that stopped after it. Then
 * waits until every node sees all others, and the queue, if it exists, has a leader. Mirrors with
 * manual synchronisation may still lack messages.
 */
export async function formRabbitmq(
  machines: readonly Machine[],
  options: FormOptions,
): Promise<void> {
  const services = machines.map((machine) => serviceOf(machine, RABBITMQ));
  await allAfterSettled(services.map(startUnlessRunning));
  options.progress(`waiting for ${machines.length} RabbitMQ nodes to see each other`);
  const waiting = { ...options, withinMs: FORM_WITHIN_MS, assertAlive: assertNodeRuns };
  await untilRedundant(
    `${machines.length} RabbitMQ nodes are one cluster`,
    machines,
    { watch: amqpOn(machines).watch, redundancy: areOneCluster },
    { ...waiting, services },
  );
  // A node reports its status before it has loaded its definitions, and invalid definitions may
  // still stop it.
  await allAfterSettled(services.map((service) => untilAccepts(service, AMQP_PORT, waiting)));
}

/**
 * Forms a cluster that is not the prepared one. Blank nodes start in turn, so that each finds the
 * cluster of the first. Later, the last `ramNodes` wait for the disc nodes, which have their metadata.
 */
export const formByDiscovery =
  (ramNodes: number): System['form'] =>
  async (machines, options) => {
    const services = machines.map((machine) => serviceOf(machine, RABBITMQ));
    const states = await allAfterSettled(services.map((service) => service.state()));
    const waves = states.every(({ startedAt }) => startedAt === undefined)
      ? services.map((service) => [service])
      : [services.slice(0, services.length - ramNodes)];
    const waiting = { ...options, withinMs: FORM_WITHIN_MS, assertAlive: assertNodeRuns };
    for (const wave of waves) {
      await allAfterSettled(wave.map(startUnlessRunning));
      await allAfterSettled(wave.map((service) => untilAccepts(service, AMQP_PORT, waiting)));
    }
    await formRabbitmq(machines, options);
  };

/**
 * Stops the nodes in reverse order, so that the first node leaves last and need not wait at the
 * next start. Each stop begins as soon as the previous node refuses clients, because the management
 * plugin delays the exit by another 5 s.
 */
export async function stopRabbitmq(
  machines: readonly Machine[],
  { clock, progress, signal }: FormOptions,
): Promise<void> {
  const stopping: Promise<void>[] = [];
  for (const machine of machines.toReversed()) {
    const service = serviceOf(machine, RABBITMQ);
    if (!(await service.state()).running) continue;
    progress(`stopping RabbitMQ on ${machine.name}`);
    const stopped = service.stop({ withinMs: STOP_WITHIN_MS });
    stopped.catch(() => 'reported after all nodes have stopped');
    stopping.push(stopped);
    await eventually(`${machine.name} stops accepting clients`, () => closed(service), {
      clock,
      signal,
      everyMs: 50,
      withinMs: STOP_WITHIN_MS,
      hint: `See ${logName(service)} in the folder of this run.`,
    });
  }
  await allAfterSettled(stopping);
}

/**
 * A restart in which each node has ended before the next stops, and the last one serves again before the others start.
 * It takes longer, but keeps the messages of mirrored queues: a node that starts beside a leader which still recovers
 * its queue may promote an empty mirror.
 */
export function withOrderedRestart(form: System['form']): Pick<System, 'form' | 'stop'> {
  const stoppedLast = new WeakSet<Machine>();
  return {
    stop: async (machines, options) => {
      let last: Machine | undefined;
      try {
        for (const machine of machines.toReversed()) {
          if ((await serviceOf(machine, RABBITMQ).state()).running) last = machine;
          await stopRabbitmq([machine], options);
        }
      } finally {
        // If one stop fails, the others must not keep their data in memory.
        await stopRabbitmq(machines, options);
      }
      if (last !== undefined) stoppedLast.add(last);
    },
    form: async (machines, options) => {
      const first = machines.find((machine) => stoppedLast.delete(machine));
      if (first !== undefined) {
        const service = serviceOf(first, RABBITMQ);
        options.progress(`starting RabbitMQ on ${first.name}`);
        await startUnlessRunning(service);
        const waiting = { ...options, withinMs: FORM_WITHIN_MS, assertAlive: assertNodeRuns };
        await untilAccepts(service, AMQP_PORT, waiting);
      }
      await form(machines, options);
    },
  };
}

async function closed(service: Service): Promise<PollResult<true>> {
  const reach = await service.reach();
  return reach === 'refuses' ? { done: true } : { state: `its port ${reach}` };
}
