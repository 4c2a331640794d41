import type { Clock } from '../../core/async/clock.ts';
import { type BulkData, MIB } from '../../model/cluster/bulk-data.ts';
import { serviceOf } from '../../model/cluster/machine.ts';
import { untilAccepts } from '../../model/scenario/forming.ts';
import type { Observation, System } from '../../model/scenario/system.ts';
import type { ServicePlan, Topology } from '../../model/scenario/topology.ts';
import type { ToyCluster, ToyNode } from './toy-cluster.ts';

/** The `System` of an in-memory fake cluster, with which tests run scenarios without Docker. */
export function toySystem(cluster: ToyCluster): System {
  const nodeOf = (name: string): ToyNode => {
    const node = cluster.nodes.find((candidate) => candidate.name === name);
    if (node === undefined) throw new RangeError(`no toy node ${name}`);
    return node;
  };
  return {
    name: 'toy',
    form: async (machines, options) => {
      for (const service of machines.map((machine) => serviceOf(machine, 'toy'))) {
        await service.start();
        await untilAccepts(service, toyPlan.port, { ...options, withinMs: 10_000 });
      }
    },
    stop: async (machines) => {
      for (const machine of machines) await serviceOf(machine, 'toy').stop({ withinMs: 1_000 });
    },
    watch: ({ name }) => ({
      observe: async () => observe(nodeOf(name)),
      [Symbol.asyncDispose]: async () => undefined,
    }),
    redundancy: (observations) => {
      const seen = [...observations.values()];
      const reachable = seen.filter((one) => one.reachable).length;
      const hasPrimary = seen.some(({ role }) => role === 'primary');
      return {
        full: hasPrimary && reachable === seen.length,
        detail: `${reachable} of ${seen.length} running, ${hasPrimary ? 'with a primary' : 'no primary'}`,
      };
    },
    dataModels: {
      set: {
        readsRanges: true,
        prepare: async () => undefined,
        open: () => ({
          invoke: ({ f, value }) =>
            f === 'read' ? cluster.read(value) : cluster.add(Number(value)),
          [Symbol.asyncDispose]: async () => undefined,
        }),
        readAll: async ({ name }) => {
          await cluster.replicated();
          const { running, elements } = nodeOf(name);
          if (!running) throw new Error(`${name} is down`);
          return [...elements];
        },
      },
    },
  };
}

function observe({ name, running, reportsPrimary, elements }: ToyNode): Observation {
  if (!running) return { reachable: false, role: 'none', members: [], state: {} };
  const role = reportsPrimary ? 'primary' : 'replica';
  return { reachable: true, role, members: [name], state: { elements: elements.size } };
}

/** Three toy machines. */
export function toyTopology(cluster: ToyCluster): Topology {
  return {
    name: 'toy',
    settings: { nodes: cluster.nodes.length },
    machines: cluster.nodes.map(({ name }) => ({ name, services: [toyPlan] })),
    systems: [toySystem(cluster)],
  };
}

const toyPlan: ServicePlan = {
  name: 'toyd',
  system: 'toy',
  image: 'none',
  port: 1,
  environment: () => ({}),
  data: [],
  arguments: () => [],
  memoryMiB: 0,
};

/** The records of each node, by id. */
export type ToyRecords = ReadonlyMap<string, Map<number, string>>;

const BATCH_MS = 100;

/** Bulk data in memory, with four records in a MiB. Every write reaches all nodes. */
export const toyStore = (nodes: ToyRecords, clock: Clock): BulkData => ({
  recordBytes: MIB / 4,
  cost: { disk: 2, memory: 1 },
  open: async () => ({
    write: async (records) => {
      await clock.sleep(BATCH_MS);
      for (const node of nodes.values()) for (const { id, value } of records) node.set(id, value);
    },
    [Symbol.asyncDispose]: async () => undefined,
  }),
  read: async function* ({ name }) {
    yield [...(nodes.get(name) ?? [])].map(([id, value]) => ({ id, value })).reverse();
  },
});
