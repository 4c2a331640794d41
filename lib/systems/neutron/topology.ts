import { join } from 'node:path';
import { z } from 'zod';
import { osloParser } from '../../configuration/text/oslo.ts';
import { configTexts } from '../../configuration/text/read.ts';
import type { Host } from '../../core/cluster/machine.ts';
import { printVersions, pythonVersion, type Versions } from '../../core/cluster/versions.ts';
import { plainSystem } from '../../core/model/plain-system.ts';
import type { ServicePlan, Topology } from '../../core/model/topology.ts';
import { settingsOf } from '../../core/model/topology-settings.ts';
import { versionedRecipe } from '../../core/model/versioned.ts';
import { fixtureFolder, packageFolder } from '../../core/package-folder.ts';
import { folder, folders } from '../../core/schema/folder.ts';
import { guestConnections, guestLeases } from './clients.ts';
import { CONTROLLER, GUEST, GUEST_MAC, NETWORK_NODES, NEUTRON, OUTSIDE, PORTS } from './names.ts';
import { createNetworks } from './networks.ts';
import { statusOf } from './watch.ts';

const optionsSchema = z.strictObject({
  config: folder
    .optional()
    .describe(
      "Folder with the operator's neutron.conf, l3_agent.ini and dhcp_agent.ini. Default: fixtures/neutron.",
    ),
  overlays: folders
    .exactOptional()
    .describe('Folders whose files replace those of config. Default: no overlays.'),
});

const versions: Versions = {
  program: 'Neutron',
  image: 'standalone-openstack',
  known: ['21'],
  ask: printVersions({ Neutron: pythonVersion('neutron') }),
};

/** Two network nodes with DHCP agents and an HA router, their controller, and a host on each side of the router. */
export const neutron = versionedRecipe(versions, {
  word: NEUTRON,
  options: optionsSchema,
  make: networkNodes,
});

const AGENTS = {
  'linuxbridge-agent': PORTS.bridge,
  'dhcp-agent': PORTS.dhcp,
  'l3-agent': PORTS.l3,
};

/** Every daemon reads run.conf last. */
const FILES_OF_IMAGE = join(packageFolder, 'images/standalone-openstack/etc/neutron');

function networkNodes(options: z.output<typeof optionsSchema>): Topology {
  const config = {
    folder: options.config ?? fixtureFolder(NEUTRON),
    overlays: options.overlays ?? [],
    target: '/etc/neutron-user',
    reads: {
      paths: /^(?:neutron\.conf|(?:l3|dhcp|linuxbridge)_agent\.ini)$/,
      inWords: 'neutron.conf, l3_agent.ini, dhcp_agent.ini and linuxbridge_agent.ini',
    },
    parse: osloParser(['neutron.conf', '*_agent.ini']),
    fixed: () => osloParser(['run.conf'])(configTexts(FILES_OF_IMAGE)).settings,
  };
  const wired = (name: string, port: number): ServicePlan => ({
    ...plan(name, port),
    capabilities: ['NET_ADMIN', 'NET_RAW'],
  });
  const agents = Object.entries(AGENTS).map(
    ([name, port]): ServicePlan => ({
      ...wired(name, port),
      config,
      makesNamespaces: true,
      memoryMiB: 350,
    }),
  );
  return {
    name: NEUTRON,
    settings: settingsOf(options),
    machines: [
      ...NETWORK_NODES.map((name) => ({ name, services: agents })),
      {
        name: CONTROLLER,
        services: [
          { ...plan('mariadb', 3_306), data: ['/var/lib/mysql'] },
          { ...plan('rabbitmq', 5_672), image: 'rabbitmq', arguments: () => [] },
          { ...plan('neutron-server', PORTS.api), config, memoryMiB: 450 },
        ],
      },
      { name: GUEST, services: [wired(GUEST, PORTS.guest)] },
      { name: OUTSIDE, services: [wired(OUTSIDE, PORTS.outside)] },
    ],
    systems: [
      plainSystem({
        name: NEUTRON,
        withinMs: 120_000,
        minPollIntervalMs: 250,
        statusOf,
        hasPrimary: true,
        startOrder: [
          ['mariadb', 'rabbitmq', GUEST, OUTSIDE],
          ['neutron-server'],
          Object.keys(AGENTS),
        ],
        configure: createNetworks,
        dataModels: { tcp: guestConnections, leases: guestLeases },
      }),
    ],
  };
}

const peersOf = (self: Host, all: readonly Host[]): string =>
  all
    .filter(({ name }) => name !== self.name && name !== CONTROLLER)
    .map(({ address }) => address)
    .join(' ');

const plan = (name: string, port: number): ServicePlan => ({
  name,
  port,
  system: NEUTRON,
  image: 'standalone-openstack',
  data: [],
  memoryMiB: 100,
  environment: (self, all) => ({
    PORT: `${port}`,
    PEERS: peersOf(self, all),
    MAC: GUEST_MAC,
    OS_DEFAULT__HOST: self.name,
  }),
  arguments: () => [name],
});
