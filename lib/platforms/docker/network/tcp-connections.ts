import { type Agent, runOrThrow } from '../machines/agent.ts';
import { type Addresses, addressesBesides, addressesOf } from './wiring.ts';

/** Runs a command in each network namespace that a machine has created for its containers. Returns all output. */
export type InContainers = (command: readonly string[]) => Promise<string>;

export interface AbortOptions {
  readonly agent: Agent;
  readonly addresses: Addresses;
  readonly devices: readonly string[];
  readonly inContainers?: InContainers | undefined;
}

const LIST = ['ss', '-Htn', 'state', 'established'];
const KILL = ['ss', '--kill', '--tcp', 'state', 'connected'];

/** The established connections, each as `<local end> <remote end>`: all, or those with some addresses. */
export async function listConnections(
  agent: Agent,
  remote?: readonly string[],
): Promise<readonly string[]> {
  return connectionsIn(await runOrThrow(agent, [...LIST, ...(remote ? filterFor(remote) : [])]));
}

/** Aborts the connections that cross a machine's links, except those with others than these peers. */
export async function abortConnections(
  peers: readonly string[],
  options: AbortOptions,
): Promise<void> {
  const { agent, addresses, devices, inContainers } = options;
  const own = addressesOf(peers, addresses);
  await runOrThrow(agent, [...KILL, ...filterFor(own)]);
  const spared = addressesBesides(peers, addresses);
  const crossing = async (connections: readonly string[]): Promise<readonly string[]> => {
    const found: string[] = [];
    for (const address of new Set(connections.map(remoteAddressOf))) {
      if (spared.includes(address) || address.startsWith('127.')) continue;
      const device = await deviceToward(agent, address);
      if (device === undefined) continue;
      // The machine may have put a bridge on top of its interface.
      if (devices.includes(device) || device === (await deviceToward(agent, own[0] ?? '')))
        found.push(address);
    }
    return found;
  };
  for (const address of await crossing(await listConnections(agent)))
    await runOrThrow(agent, [...KILL, ...filterFor([address])]);
  if (inContainers === undefined) return;
  const inner = await crossing(connectionsIn(await inContainers(LIST)));
  if (inner.length > 0) await inContainers([...KILL, ...filterFor(inner)]);
}

/** A socket for both IP versions prints an IPv4 address as `[::ffff:10.0.0.1]`. */
const connectionsIn = (table: string): readonly string[] =>
  [...table.matchAll(/^\d+\s+\d+\s+(\S+)\s+(\S+)/gm)].map(([, local, remote]) =>
    `${local} ${remote}`.replaceAll(/\[::ffff:([\d.]+)\]|%[^:]+/g, '$1'),
  );

const remoteAddressOf = (connection: string): string =>
  connection.replace(/^\S+ \[?(.*?)\]?:\d+$/, '$1');

const filterFor = (remote: readonly string[]): readonly string[] => [
  '(',
  ...remote.flatMap((one) => ['or', 'dst', one.includes(':') ? `[${one}]` : one]).slice(1),
  ')',
];

const deviceToward = async (agent: Agent, address: string): Promise<string | undefined> =>
  / dev (\S+)/.exec((await agent.exec(['ip', 'route', 'get', address])).output)?.[1];
