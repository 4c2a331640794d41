import { isIPv4 } from 'node:net';
import { basename } from 'node:path';
import { text } from 'node:stream/consumers';
import type Docker from 'dockerode';
import { allAfterSettled } from '../../../core/async/all-after-settled.ts';
import type {
  ContainerView,
  Inspector,
  SocketAddress,
  TraceOptions,
} from '../../../model/deployment/inspector.ts';
import { demultiplex } from '../api/output.ts';
import type { Agent } from '../machines/agent.ts';
import type { SwitchOptions } from './switch.ts';

/** A container, with the agent in its network namespace. */
export interface Inspected {
  readonly id: string;
  readonly container: Docker.Container;
  readonly agent: Agent;
  readonly sharesNetwork: boolean;
  readonly declaredPorts: readonly number[];
}

type HelperOptions = Pick<SwitchOptions, 'docker' | 'image' | 'labels'>;

/** Asks the kernel about the sockets and the traffic of a deployment's containers. */
export const inspectContainers = (
  all: readonly Inspected[],
  options: HelperOptions,
): Pick<Inspector, 'containers' | 'trace'> => ({
  containers: async () => (await allAfterSettled(all.map((one) => viewOf(one, options)))).flat(),
  trace: (how, act) => {
    const sender = all.find(({ id }) => id === how.from);
    if (sender === undefined) throw new RangeError(`the project has no container ${how.from}`);
    return trace(sender.agent, how, act);
  },
});

export const SOCKETS = ['ss', '-Htn', 'state', 'listening', 'state', 'established'];

/** A longer `sleep` only keeps a container running. */
const SHORT_SLEEP = /(^|\/)sleep (1\d\d|\d\d?(\.\d+)?)s?$/;

/** Empty if the container is not running. */
async function viewOf(one: Inspected, options: HelperOptions): Promise<readonly ContainerView[]> {
  const { id, container, agent, sharesNetwork, declaredPorts } = one;
  const { State: before } = await container.inspect();
  if (before.Status !== 'running') return [];
  try {
    const sockets = sharesNetwork
      ? await ownSockets(container, options)
      : (await agent.exec(SOCKETS)).output;
    const addresses = await addressesAt(agent);
    const top: { Processes: string[][] | null } = await container.top();
    const commands = (top.Processes ?? []).map((row) => row.at(-1) ?? '');
    const isSleeping = commands.some((command) => SHORT_SLEEP.test(command));
    const programs = commands.map((command) => basename(command.split(' ')[0] ?? ''));
    return [{ id, declaredPorts, programs, isSleeping, ...parseSockets(sockets, addresses) }];
  } catch (error) {
    const { State: after } = await container.inspect();
    if (after.Status === 'running' && after.Pid === before.Pid) throw error;
    return [];
  }
}

/** The addresses of a network namespace, including virtual IPs. */
export async function addressesAt(agent: Agent): Promise<readonly string[]> {
  const { output } = await agent.exec(['ip', '-4', '-brief', 'address']);
  return output.match(/[\d.]+(?=\/)/g) ?? [];
}

/** In a container that sees only the processes of this one, `ss -p` names an owner only for their sockets. */
async function ownSockets(
  { id }: Docker.Container,
  { docker, image, labels }: HelperOptions,
): Promise<string> {
  const { HostConfig: settings } = await docker.getContainer(id).inspect();
  const helper = await docker.createContainer({
    Image: image,
    Labels: { ...labels },
    Entrypoint: [...SOCKETS, '-p'],
    HostConfig: {
      PidMode: `container:${id}`,
      NetworkMode: settings.NetworkMode,
      CapAdd: ['SYS_PTRACE'],
    },
  });
  try {
    const streams = demultiplex(docker, await helper.attach({ stream: true, stdout: true }));
    await helper.start();
    const lines = (await Promise.all(streams.map((one) => text(one)))).join('').split('\n');
    return lines.filter((line) => line.includes('users:')).join('\n');
  } finally {
    await helper.remove({ force: true });
  }
}

/** Parses the output of ss(8) in a network namespace with these addresses. */
export function parseSockets(
  output: string,
  addresses: readonly string[],
): Pick<ContainerView, 'listeners' | 'connections'> {
  const rows = [...output.matchAll(/^(\w+)\s+\d+\s+\d+\s+(\S+)\s+(\S+)/gm)].map(
    ([, state, local = '', peer = '']) => ({ state, local: parsed(local), peer: parsed(peer) }),
  );
  const isOutside = ({ address }: SocketAddress) => isIPv4(address) && !address.startsWith('127.');
  const listeners = rows
    .filter(({ state }) => state === 'LISTEN')
    .flatMap(({ local }) =>
      ['*', '0.0.0.0'].includes(local.address)
        ? addresses.map((address) => ({ address, port: local.port }))
        : local,
    )
    .filter(isOutside);
  return {
    listeners: [...new Map(listeners.map((one) => [JSON.stringify(one), one])).values()],
    connections: rows
      .filter(
        ({ state, local }) =>
          state === 'ESTAB' && listeners.every(({ port }) => port !== local.port),
      )
      .map(({ local, peer }) => ({ ...peer, fromPort: local.port }))
      .filter(isOutside),
  };
}

function parsed(socket: string): SocketAddress {
  const at = socket.lastIndexOf(':');
  return {
    address: socket.slice(0, at).replaceAll(/^\[::ffff:|\]|%.*/g, ''),
    port: Number(socket.slice(at + 1)),
  };
}

const TABLE = 'inet blackstart_trace';

export async function trace(
  agent: Agent,
  { to, blocked, leastBytes }: TraceOptions,
  act: () => Promise<unknown>,
): ReturnType<Inspector['trace']> {
  const rule = ({ address, port }: SocketAddress, what: string) =>
    `add rule ${TABLE} output ${address.includes(':') ? 'ip6' : 'ip'} daddr ${address} tcp dport ${port} ${what}`;
  await agent.nft(
    [
      `add table ${TABLE}`,
      `add chain ${TABLE} output { type filter hook output priority 10; }`,
      ...blocked.map((one) => rule(one, 'reject with tcp reset')),
      ...to.map((one) => rule(one, `meta length >= ${leastBytes} counter`)),
    ].join('; '),
  );
  try {
    await act();
    const { output } = await agent.exec(['nft', 'list', 'table', ...TABLE.split(' ')]);
    const counts = [...output.matchAll(/ packets \d+ bytes (\d+)/g)];
    return to
      .map((one, index) => ({ ...one, bytes: Number(counts[index]?.[1] ?? 0) }))
      .filter(({ bytes }) => bytes > 0);
  } finally {
    await agent.nft(`add table ${TABLE}; delete table ${TABLE}`);
  }
}
