import { z } from 'zod';
import { type Machine, machineNamed } from '../../core/cluster/machine.ts';
import { HarnessError, messageOf } from '../../core/errors/errors.ts';
import { type StartupWaitOptions, whileRunning } from '../../core/model/forming.ts';
import { type HttpRequest, requestJson } from '../../protocols/http/request.ts';
import { askGuest } from './clients.ts';
import { CONTROLLER, GATEWAY, GUEST_MAC, NETWORK_NODES, PORTS } from './names.ts';

const REQUEST_WITHIN_MS = 120_000;
const AGENTS_PER_NODE = 3;

type Ask = <T>(
  request: HttpRequest & { readonly json?: object },
  schema: z.ZodType<T>,
) => Promise<T>;

/** Creates the networks, the router and the guest's port through the API, and waits until the guest gets out. */
export async function createNetworks(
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
}

function refused(cause: unknown): never {
  throw new HarnessError('FORM', `Neutron did not create the networks: ${messageOf(cause)}`, {
    hint: `See ${CONTROLLER}-neutron-server.log in the folder of this run.`,
    cause,
  });
}
