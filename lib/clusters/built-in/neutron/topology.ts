import { join } from 'node:path';
import { z } from 'zod';
import { HarnessError, messageOf } from '../../../core/errors/errors.ts';
import { fixtureFolder, packageFolder } from '../../../core/package-folder.ts';
import { folder, folders } from '../../../core/schema/folder.ts';
import { type Host, type Machine, machineNamed } from '../../../model/cluster/machine.ts';
import { printVersions, pythonVersion, type Versions } from '../../../model/cluster/versions.ts';
import { type StartupWaitOptions, whileRunning } from '../../../model/scenario/forming.ts';
import { plainSystem, type Status } from '../../../model/scenario/plain-system.ts';
import type { ServicePlan, Topology } from '../../../model/scenario/topology.ts';
import { settingsOf } from '../../../model/scenario/topology.ts';
import { versionedRecipe } from '../../../model/scenario/versioned.ts';
import { requestOnce } from '../../../protocols/gateway.ts';
import { type HttpRequest, requestJson } from '../../../protocols/http/request.ts';
import { osloParser } from '../../config-files/oslo.ts';
import { configTexts } from '../../config-files/read.ts';
import { askGuest, guestConnections, guestLeases } from './clients.ts';
import {
  CONTROLLER,
  GATEWAY,
  GUEST,
  GUEST_MAC,
  NETWORK_NODES,
  NEUTRON,
  OUTSIDE,
  PORTS,
} from './names.ts';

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
        parts: { nodes: ['l3-agent', 'dhcp-agent'] },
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

const withinMs = 500;

const ROLES = { active: 'primary', standby: 'replica', absent: 'none' } as const;
const routerSchema = z.enum(['active', 'standby', 'absent']);

/** A network node is the primary if its router has the gateway address. Its kernel says so, not Neutron's API. */
const statusOf = (machine: Machine) => async (): Promise<Status> => {
  if (!NETWORK_NODES.includes(machine.name)) return {};
  const [router, servesDhcp] = await Promise.all([
    requestOnce(machine, { do: 'router', gateway: GATEWAY }, routerSchema, {
      port: PORTS.l3,
      withinMs,
    }),
    requestOnce(machine, { do: 'serves', mac: GUEST_MAC }, z.boolean(), {
      port: PORTS.dhcp,
      withinMs,
    }).catch(() => false),
  ]);
  const lacks = [
    ...(router === 'absent' ? ['router'] : []),
    ...(servesDhcp ? [] : ['DHCP server']),
  ];
  const problem = lacks.length > 0 ? `no ${lacks.join(' and no ')}` : undefined;
  return { role: ROLES[router], members: [machine.name], problem };
};

const REQUEST_WITHIN_MS = 120_000;
const AGENTS_PER_NODE = 3;

type Ask = <T>(
  request: HttpRequest & { readonly json?: object },
  schema: z.ZodType<T>,
) => Promise<T>;

/** Creates the networks, the router and the guest's port through the API, and waits until the guest gets out. */
async function createNetworks(
  machines: readonly Machine[],
  options: StartupWaitOptions,
): Promise<void> {
  const { address } = machineNamed(machines, CONTROLLER);
  const ask: Ask = ({ path, ...request }, schema) =>
    requestJson(
      { ...request, address, port: PORTS.api, path: `/v2.0${path}` },
      schema,
      REQUEST_WITHIN_MS,
    );
  const waiting = { ...options, everyMs: 500 };

  // A router is scheduled only to the agents that have registered by then.
  options.progress('waiting for the agents to register');
  const registered = async () => {
    const { agents } = await ask({ path: '/agents' }, z.object({ agents: z.array(z.unknown()) }));
    const isAll = agents.length === AGENTS_PER_NODE * NETWORK_NODES.length;
    return isAll ? { done: true } : { state: `${agents.length} agents` };
  };
  await whileRunning('every agent has registered', registered, waiting);

  options.progress('creating the networks and the router');
  const { routers } = await ask({ path: '/routers' }, z.object({ routers: z.array(z.unknown()) }));
  if (routers.length === 0) await create(ask).catch(refused);

  const getsOut = async () => {
    await askGuest(machines, { do: 'lease' });
    return { done: await askGuest(machines, { do: 'connect', ms: 500 }) };
  };
  await whileRunning('the guest has a lease and connects through the router', getsOut, waiting);
}

async function create(ask: Ask): Promise<void> {
  const post = async (kind: string, fields: object): Promise<string> => {
    const json = { [kind]: { project_id: 'admin', ...fields } };
    return String(Object(await ask({ path: `/${kind}s`, json }, z.unknown()))[kind].id);
  };
  const network = async (name: string, fields: object, subnet: object) => {
    const flat = { 'provider:network_type': 'flat', 'provider:physical_network': name };
    const id = await post('network', { name, ...flat, ...fields });
    return { id, subnetId: await post('subnet', { network_id: id, ip_version: 4, ...subnet }) };
  };
  const external = await network(
    'external',
    { 'router:external': true },
    { cidr: '203.0.113.0/24', enable_dhcp: false },
  );
  const tenant = await network('tenant', {}, { cidr: '10.0.0.0/24', gateway_ip: GATEWAY });
  await post('port', { network_id: tenant.id, mac_address: GUEST_MAC });
  const router = await post('router', { external_gateway_info: { network_id: external.id } });
  const path = `/routers/${router}/add_router_interface`;
  await ask({ path, method: 'PUT', json: { subnet_id: tenant.subnetId } }, z.unknown());
  await bindPorts(router, ask);
}

const portsSchema = z.object({
  ports: z.array(z.object({ id: z.string(), device_owner: z.string() })),
});

/**
 * The bridge agents connect only ports that are bound. Neutron binds those of an HA router once, when a node reports that
 * it is active, and ignores a database conflict in that update. The router would then never get its gateway.
 */
async function bindPorts(router: string, ask: Ask): Promise<void> {
  const { ports } = await ask({ path: `/ports?device_id=${router}` }, portsSchema);
  const json = { port: { 'binding:host_id': NETWORK_NODES[0] } };
  for (const { id, device_owner: owner } of ports)
    if (owner !== 'network:router_ha_interface')
      await ask({ path: `/ports/${id}`, method: 'PUT', json }, z.unknown());
}

function refused(cause: unknown): never {
  throw new HarnessError('FORM', `Neutron did not create the networks: ${messageOf(cause)}`, {
    hint: `See ${CONTROLLER}-neutron-server.log in the folder of this run.`,
    cause,
  });
}
