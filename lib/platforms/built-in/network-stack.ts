import type Docker from 'dockerode';
import { type Agent, currentAgent, startAgent } from '../docker/machines/agent.ts';
import type { NameServers } from '../docker/network/name-servers.ts';
import { PROBE_PORT } from '../docker/network/observer.ts';
import type { HostBook, KnownHost } from './host-book.ts';
import { type NetnsContainerOptions, startNetnsContainer } from './netns-container.ts';

export interface NetworkStackOptions extends Omit<NetnsContainerOptions, 'hosts'> {
  readonly self: KnownHost;
  readonly book: HostBook;
  /** Without them, the names of all machines are in /etc/hosts. */
  readonly nameServers: NameServers | undefined;
}

/** A machine's network namespace with its agent. Both values stay valid when it is renewed. */
export interface NetworkStack {
  readonly container: Docker.Container;
  readonly agent: Agent;
  /** Replaces the namespace by one with the machine's current name and address. */
  renew(): Promise<void>;
}

export async function startNetworkStack(options: NetworkStackOptions): Promise<NetworkStack> {
  const { docker, name, self, book, nameServers, network } = options;
  const container = docker.getContainer(name);
  const start = async (): Promise<Agent> => {
    await startNetnsContainer({ ...options, hosts: nameServers ? [self] : book.hosts });
    const agent = await startAgent(docker, container, { hearingPort: PROBE_PORT });
    const { NetworkSettings } = await container.inspect();
    book.noteMac(self.name, NetworkSettings.Networks[network.name]?.MacAddress);
    await nameServers?.start({ machine: self.name, container, agent, records: book.records });
    return agent;
  };
  let agent = await start();
  return {
    container,
    agent: currentAgent(() => agent),
    renew: async () => {
      await nameServers?.forget(container);
      agent[Symbol.dispose]();
      await container.remove({ force: true });
      agent = await start();
      await nameServers?.refresh();
    },
  };
}
