import { z } from 'zod';
import { monotonicClock } from '../../../core/async/clock.ts';
import { eventually } from '../../../core/async/eventually.ts';
import { within } from '../../../core/async/within.ts';
import { recipe } from '../../../core/schema/recipe.ts';
import type { Json } from '../../../history/format/values.ts';
import type { ElementRange } from '../../../history/set-reads.ts';
import { type Machine, serviceOf } from '../../../model/cluster/machine.ts';
import type { Service } from '../../../model/cluster/service.ts';
import type { DataModel, Outcome, System, Watcher } from '../../../model/scenario/system.ts';
import type { Topology } from '../../../model/scenario/topology.ts';
import { openFailoverClient, type Session } from '../../../protocols/failover-client.ts';
import { connectLines, type LineConnection } from '../../../protocols/line-connection.ts';
import { readRanges } from '../../../protocols/operations.ts';

export const LEDGER = 'ledger';
const BYSTANDER = 'bystander';
const PORT = 7_000;
const READ_WITHIN_MS = 10_000;
const STARTS_WITHIN_MS = 60_000;
const BACK_OFF_MS = 50;
/** The values of --flush in images/ledger/ledger.c. */
const FLUSH = { before: 'yes', never: 'no', direct: 'direct' } as const;

const optionsSchema = z.strictObject({
  flush: z
    .enum(['before', 'never', 'direct'])
    .describe(
      'before flushes each write to disk before acknowledging it; never leaves flushing to the kernel; direct writes with O_DIRECT and never flushes.',
    ),
  barriers: z
    .boolean()
    .exactOptional()
    .describe('false mounts ext4 with nobarrier, so no flush reaches the drive. Default: true.'),
  machines: z
    .int()
    .min(1)
    .exactOptional()
    .describe(
      'The number of machines. The first stores the set. The others run the same service, only as targets for faults. Default: 1.',
    ),
});

export type LedgerOptions = z.output<typeof optionsSchema>;

/**
 * A minimal service that stores what it acknowledges, used to test the harness itself. It has no
 * replication: data that its one machine loses is lost.
 */
export const ledger = recipe({ word: 'ledger', options: optionsSchema, make: ledgers });

function ledgers({ flush, barriers = true, machines = 1 }: LedgerOptions): Topology {
  return {
    name: LEDGER,
    settings: { flush, machines, ...(barriers ? {} : { barriers }) },
    machines: Array.from({ length: machines }, (_, index) => ({
      name: `${LEDGER}-${index + 1}`,
      ...(barriers ? {} : { barriers: 'off' }),
      services: [
        {
          name: LEDGER,
          system: index === 0 ? LEDGER : BYSTANDER,
          image: LEDGER,
          port: PORT,
          environment: () => ({}),
          data: ['/var/lib/ledger'],
          arguments: () => [
            '--port',
            `${PORT}`,
            '--file',
            '/var/lib/ledger/elements',
            '--flush',
            FLUSH[flush],
          ],
          memoryMiB: 16,
        },
      ],
    })),
    systems:
      machines > 1 ? [system(LEDGER, { set }), system(BYSTANDER, {})] : [system(LEDGER, { set })],
  };
}

const set: DataModel = {
  readsRanges: true,
  prepare: async () => undefined,
  open: (machines, { clock, timeoutMs }) =>
    openFailoverClient({
      clock,
      timeoutMs,
      machines: machines.slice(0, 1),
      backOffMs: BACK_OFF_MS,
      connect: openSession,
    }),
  readAll: async (machine) => {
    const conversation = await connectLines(machine, PORT, READ_WITHIN_MS);
    try {
      return await readElements(conversation);
    } finally {
      conversation.destroy();
    }
  },
};

const system = (name: string, dataModels: System['dataModels']): System => ({
  name,
  form: async (machines, { clock, signal }) => {
    for (const machine of machines) {
      const service = serviceOf(machine, name);
      if (!(await service.state()).running) await service.start();
      const poll = async () => {
        const reach = await service.reach();
        return reach === 'accepts' ? { done: true as const } : { state: `port ${PORT} ${reach}` };
      };
      await eventually(`${machine.name} accepts`, poll, {
        clock,
        signal,
        withinMs: STARTS_WITHIN_MS,
        everyMs: 10,
        hint: `See ${machine.name}-${LEDGER}.log in the folder of this run.`,
      });
    }
  },
  stop: async (machines) => {
    for (const machine of machines) {
      await serviceOf(machine, name).stop({ withinMs: STARTS_WITHIN_MS });
    }
  },
  watch: (machine) => watch(serviceOf(machine, name)),
  redundancy: (observations) => {
    const up = [...observations.values()].filter(({ reachable }) => reachable).length;
    return { full: up === observations.size, detail: `${up} of ${observations.size} answer` };
  },
  roles: ['primary'],
  states: { reach: ['accepts', 'refuses', 'silent'] },
  dataModels,
});

function watch(service: Service): Watcher {
  return {
    observe: async () => {
      const reach = await service.reach();
      const reachable = reach === 'accepts';
      return {
        reachable,
        role: reachable ? 'primary' : 'none',
        members: [service.machine],
        // Each machine has a ledger of its own, which is no split brain.
        holds: reachable ? [`ledger of ${service.machine}`] : [],
        state: { reach },
      };
    },
    [Symbol.asyncDispose]: async () => undefined,
  };
}

async function openSession(machine: Machine, withinMs: number): Promise<Session> {
  const conversation = await connectLines(machine, PORT, withinMs);
  return {
    get broken() {
      return conversation.lost;
    },
    destroy: () => conversation.destroy(),
    execute: async ({ f, value }): Promise<Outcome> => {
      if (f === 'read') return read(conversation, machine, value);
      const answer = await conversation.ask(`add ${value}`, firstLine).catch(() => undefined);
      if (answer === `ok ${value}`) return { type: 'ok', machine: machine.name };
      const message = answer ?? 'the connection was lost';
      return { type: 'info', error: { code: 'LEDGER', message }, machine: machine.name };
    },
  };
}

async function read(
  conversation: LineConnection,
  { name }: Machine,
  ranges: Json,
): Promise<Outcome> {
  const elements = await readRanges(ranges, (range) => readElements(conversation, range)).catch(
    () => undefined,
  );
  if (elements !== undefined) return { type: 'ok', machine: name, value: elements };
  const message = 'the connection was lost';
  return { type: 'info', error: { code: 'LEDGER', message }, machine: name };
}

async function readElements(
  conversation: LineConnection,
  range?: ElementRange,
): Promise<readonly number[]> {
  const elements: number[] = [];
  const all = conversation.ask(range ? `range ${range.join(' ')}` : 'all', (line) => {
    if (line === 'end') return elements;
    elements.push(Number(line));
    return undefined;
  });
  const found = await within(monotonicClock, READ_WITHIN_MS, all);
  if (found !== 'late') return found.value;
  throw new Error(`the ledger did not return all its elements within ${READ_WITHIN_MS} ms`);
}

const firstLine = (line: string): string => line;
