import { z } from 'zod';
import { UsageError } from '../../../core/errors/errors.ts';
import { fixtureFolder, relativeToPackage } from '../../../core/package-folder.ts';
import { folder, folders } from '../../../core/schema/folder.ts';
import { preloadMiB } from '../../../core/schema/preload.ts';
import { serviceOf } from '../../../model/cluster/machine.ts';
import type { Service } from '../../../model/cluster/service.ts';
import {
  servicesOf,
  startUnlessRunning,
  stopIfRunning,
  untilAccepts,
} from '../../../model/scenario/forming.ts';
import type { Observation, System } from '../../../model/scenario/system.ts';
import type { MachinePlan, ServicePlan, Topology } from '../../../model/scenario/topology.ts';
import { versionedRecipe } from '../../../model/scenario/versioned.ts';
import { listFolder } from '../../config-files/list-folder.ts';
import { throughProtocol } from '../clients/protocol.ts';
import { readServerLines } from './config/parse.ts';
import {
  ARBITRATOR,
  CHECK_PORT,
  CLUSTERCHECK,
  GALERA,
  galeraVersions,
  PEER_PORT,
  SQL_PORT,
} from './constants.ts';
import { formGalera, stopGalera } from './form.ts';
import { type ClientProxy, galeraProtocol } from './protocol.ts';

const optionsSchema = z.strictObject({
  nodes: z
    .int()
    .exactOptional()
    .describe(
      'The number of machines, each with one MariaDB: 3, 5 or 7. An even number is allowed if arbitrators is set. Default: 3.',
    ),
  arbitrators: z
    .int()
    .optional()
    .describe(
      'The number of machines that run garbd, which votes but stores no data: 0 or 1. Default: no arbitrator.',
    ),
  preloadMiB: preloadMiB('Rows in the table blackstart.preloaded'),
  config: folder
    .optional()
    .describe("Folder with the operator's *.cnf files. Default: fixtures/galera."),
  overlays: folders
    .exactOptional()
    .describe('Folders whose files are added on top of config. Default: no overlays.'),
  clustercheck: z
    .enum(['yes', 'no'])
    .exactOptional()
    .describe(
      'yes: each machine serves an HTTP health check that shows a proxy whether its node is synced. Default: no.',
    ),
});

/** Options that are available only in code, not in a scenario file. */
interface CodeOnlyOptions {
  /** A proxy between clients and nodes. By default clients connect directly to the nodes. */
  readonly through: ClientProxy;
}

export type GaleraOptions = z.output<typeof optionsSchema> & Partial<CodeOnlyOptions>;

/** A MariaDB Galera cluster: every node accepts writes, and a majority forms the quorum. */
export const galera = versionedRecipe(galeraVersions, {
  word: 'galera',
  options: optionsSchema,
  make: galeraCluster,
});

function galeraCluster({
  nodes = 3,
  arbitrators,
  preloadMiB = 0,
  config,
  overlays = [],
  through,
  clustercheck = 'no',
}: GaleraOptions): Topology {
  assertVoters(nodes, arbitrators);
  const files = config ?? fixtureFolder(GALERA);
  const names = numbered(GALERA, nodes);
  const voters = numbered(ARBITRATOR, arbitrators ?? 0);
  const system: System = {
    ...throughProtocol((machines) => galeraProtocol(machines, through)),
    name: GALERA,
    form: formGalera,
    parts: { nodes: ['mariadb'], ...(through && { proxies: ['haproxy'] }) },
    stop: stopGalera,
    preloadMiB,
  };
  return {
    name: GALERA,
    settings: {
      nodes,
      ...(arbitrators === undefined ? {} : { arbitrators }),
      ...(preloadMiB > 0 && { preloadMiB }),
      config: [config ?? 'fixtures/galera', ...overlays.map(relativeToPackage)].join(' + '),
      ...(through === undefined ? {} : { through: through.name }),
    },
    machines: [
      ...names.map((name, index) => ({
        name,
        services: [
          mariadbPlan({ config: files, overlays, number: index + 1, nodes }),
          ...(clustercheck === 'yes' ? [clustercheckPlan] : []),
        ],
      })),
      ...voters.map((name) => arbitratorPlan(name, nodes)),
    ],
    systems: voters.length > 0 ? [system, arbitrator] : [system],
  };
}

const numbered = (name: string, count: number): readonly string[] =>
  Array.from({ length: count }, (_, index) => `${name}-${index + 1}`);

function assertVoters(nodes: number, arbitrators: number | undefined): void {
  if (arbitrators === undefined && ![3, 5, 7].includes(nodes)) {
    throw new UsageError(`galera nodes: expected 3, 5 or 7, found ${nodes}`, {
      hint: 'An even number of nodes has no majority if it splits in half. To test that, set arbitrators to 0 or 1.',
    });
  }
  if (!Number.isInteger(nodes) || nodes < 2 || nodes > 7) {
    throw new UsageError(`galera nodes: expected 2 to 7, found ${nodes}`, {
      hint: 'A control plane does not have more than 7 nodes.',
    });
  }
  if (arbitrators !== undefined && ![0, 1].includes(arbitrators)) {
    throw new UsageError(`galera arbitrators: expected 0 or 1, found ${arbitrators}`, {
      hint: 'One arbitrator makes an even number of voters odd. More do not help.',
    });
  }
}

/**
 * The HTTP health check for proxies in front of Galera. It returns 200 if the node is synced and in
 * the primary component. A login check is not enough, because a node without quorum also accepts
 * logins.
 */
const clustercheckPlan: ServicePlan = {
  name: CLUSTERCHECK,
  system: GALERA,
  image: 'galera',
  port: CHECK_PORT,
  environment: ({ address }) => ({ GALERA_ADDRESS: address }),
  data: [],
  arguments: () => ['clustercheck', `${CHECK_PORT}`],
  memoryMiB: 16,
};

interface MariadbPlanOptions {
  /** Folder with the user's *.cnf files. */
  readonly config: string;
  /** Folders whose files are added on top of `config`. */
  readonly overlays?: readonly string[];
  /** The number of this node, from 1. */
  readonly number: number;
  /** The number of nodes in the cluster. */
  readonly nodes: number;
}

/**
 * The container of a MariaDB node. It uses the user's files unchanged. Blackstart passes its own
 * settings on the command line.
 */
export function mariadbPlan({
  config,
  overlays = [],
  number,
  nodes,
}: MariadbPlanOptions): ServicePlan {
  assertConfiguration(config);
  return {
    name: 'mariadb',
    system: GALERA,
    image: 'galera',
    port: SQL_PORT,
    environment: () => ({ GALERA_NODE: `${number}`, GALERA_NODES: `${nodes}` }),
    config: { folder: config, overlays, target: '/etc/mysql/conf.d', parse: readServerLines },
    data: ['/var/lib/mysql'],
    arguments: (self, all) => [
      // Listen only on this address: a proxy on the same machine may use the same port on a virtual
      // IP.
      `--bind-address=${self.address}`,
      // There is no reverse DNS here, and each login would wait for a lookup.
      '--skip-name-resolve',
      `--wsrep-node-name=${self.name}`,
      `--wsrep-node-address=${self.address}`,
      `--wsrep-node-incoming-address=${self.address}:${SQL_PORT}`,
      `--wsrep-cluster-address=gcomm://${all.map(({ address }) => address).join(',')}`,
    ],
    memoryMiB: 250,
  };
}

function assertConfiguration(folder: string): void {
  const found = namesIn(folder);
  if (found.some((name) => name.endsWith('.cnf'))) return;
  throw new UsageError(
    `galera config: expected a folder with *.cnf files, found ${found.join(', ') || 'nothing'} in ${folder}`,
    { hint: 'fixtures/galera is an example.' },
  );
}

const namesIn = (folder: string): readonly string[] =>
  listFolder(
    'galera',
    folder,
    () => `expected a folder with *.cnf files, but ${folder} is not a readable folder`,
  );

const GARBD = 'garbd';
const STARTS_WITHIN_MS = 30_000;
const STOPS_WITHIN_MS = 10_000;

/**
 * A machine that runs garbd, which votes in the cluster but stores no data. The first `nodes`
 * machines are the data nodes.
 */
const arbitratorPlan = (name: string, nodes: number): MachinePlan => ({
  name,
  services: [
    {
      name: GARBD,
      system: ARBITRATOR,
      image: 'arbitrator',
      port: PEER_PORT,
      environment: () => ({}),
      data: [],
      arguments: (self, all) => {
        const addresses = all.slice(0, nodes);
        return [
          `--name=${self.name}`,
          '--group=blackstart',
          `--address=gcomm://${addresses.map(({ address }) => address).join(',')}`,
          `--options=gmcast.listen_addr=tcp://${self.address}:${PEER_PORT}`,
        ];
      },
      memoryMiB: 32,
    },
  ],
});

/**
 * The arbitrator is observed only by its port. The cluster size that the nodes report shows whether
 * it has joined.
 */
const arbitrator: System = {
  name: ARBITRATOR,
  form: async (machines, options) => {
    options.progress('waiting for the arbitrator');
    for (const service of servicesOf(machines, ARBITRATOR, [GARBD])) {
      await startUnlessRunning(service);
      await untilAccepts(service, PEER_PORT, { ...options, withinMs: STARTS_WITHIN_MS });
    }
  },
  stop: async (machines) => {
    for (const service of servicesOf(machines, ARBITRATOR, [GARBD])) {
      await stopIfRunning(service, STOPS_WITHIN_MS);
    }
  },
  watch: (machine) => ({
    observe: () => observe(serviceOf(machine, ARBITRATOR)),
    [Symbol.asyncDispose]: async () => undefined,
  }),
  redundancy: (observations) => {
    const up = [...observations.values()].filter(({ reachable }) => reachable).length;
    return {
      full: up === observations.size,
      detail: `${up} of ${observations.size} accept connections`,
    };
  },
  roles: [],
  states: { reach: ['accepts', 'refuses', 'silent'] },
  dataModels: {},
};

async function observe(service: Service): Promise<Observation> {
  const reach = await service.reach();
  return { reachable: reach === 'accepts', role: 'none', members: [], state: { reach } };
}
