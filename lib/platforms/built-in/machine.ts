import type Docker from 'dockerode';
import { allAfterSettled } from '../../core/async/all-after-settled.ts';
import { monotonicClock } from '../../core/async/clock.ts';
import type { Machine } from '../../model/cluster/machine.ts';
import type { MachinePlan } from '../../model/scenario/topology.ts';
import { labels, serviceContainerName } from '../docker/api/labels.ts';
import { isUserDefined, writesOffDisk } from '../docker/disks/data-folders.ts';
import { dockerDisk, type PoweredDisk } from '../docker/disks/disk.ts';
import { machineData } from '../docker/disks/machine-data.ts';
import type { Building } from '../docker/docker-platform.ts';
import { type Agent, currentAgent, startAgent } from '../docker/machines/agent.ts';
import { FAKE_CLOCK_FOLDER, fakeClockEnvironment, setSkew } from '../docker/machines/clock-skew.ts';
import { identityOf } from '../docker/machines/identity.ts';
import { machinePower, type PowerOptions, removeAddedAddresses } from '../docker/machines/power.ts';
import { bridgeWiring } from '../docker/network/bridge-wiring.ts';
import { watchPackets } from '../docker/network/capture.ts';
import type { Network } from '../docker/network/create.ts';
import type { Replacements } from '../docker/network/machine-network.ts';
import { machineNetwork, type RenewableNetwork } from '../docker/network/machine-network.ts';
import type { NameServers } from '../docker/network/name-servers.ts';
import { agentObserver, PROBE_PORT } from '../docker/network/observer.ts';
import type { HostBook, KnownHost } from './host-book.ts';
import { type NetnsContainerOptions, startNetnsContainer } from './netns-container.ts';
import { type DockerService, dockerService, type InTurn } from './service.ts';
import { bindsOf } from './shared-folder.ts';

export interface DockerMachineOptions extends Building {
  readonly plan: MachinePlan;
  readonly self: KnownHost;
  readonly book: HostBook;
  readonly replacements: Replacements;
  readonly nameServers: NameServers | undefined;
  readonly network: Network;
  /** The volume of the folder that machines share, if there is one. */
  readonly shared?: string | undefined;
  /** The volume of `toolsVolume`. */
  readonly tools: string;
  /** The name prefix of its containers and volumes, which includes the run. */
  readonly name: string;
}

/**
 * A machine as containers: one for its network namespace, one for its disk, and one per service.
 */
export async function dockerMachine(
  options: DockerMachineOptions,
): Promise<Machine & AsyncDisposable> {
  const { docker, self, book, replacements } = options;
  const marked = { ...options.labels, [labels.machine]: self.name };
  const [{ stack, clock }, disk] = await allAfterSettled([
    networkOf(options, marked),
    diskOf(options, marked),
  ]);
  const { container: netns, agent } = stack;
  const services = servicesOf(options, { netns, disk, marked, clock });
  const network = rulesOf(agent, options);
  replacements.add(network);
  const usersOwn = new Set(options.plan.services.filter(isUserDefined).map(({ name }) => name));
  const power =
    disk &&
    machinePower({
      machine: self.name,
      network,
      disk,
      agents: [agent],
      ...processesOf(services, agent, options),
    });
  return {
    name: self.name,
    get address() {
      return self.address;
    },
    get hostname() {
      return self.hostname;
    },
    ...(options.plan.outOfBand ? { outOfBand: true } : {}),
    services,
    network,
    interfaces: network,
    power,
    disk: disk && {
      ...disk,
      data: machineData({
        docker,
        disk,
        volumes: disk.volumes,
        places: options.plan.services
          .flatMap(({ name, data }) => data.map((path) => ({ service: name, path })))
          .map((place, index) => ({ ...place, at: `${disk.volumes[index]}` })),
        image: options.imageOf('machine'),
        labels: marked,
        afterErase: async () => {
          for (const service of services) service.renew({ disk: 'empty' });
        },
      }),
    },
    names: options.nameServers?.namesOf(self.name),
    observer: {
      ...agentObserver(self.name, self.address, agent),
      // A replaced machine may have a new address.
      send: (to, datagrams) =>
        agentObserver(self.name, self.address, agent, book.macOf(to.name)).send(to, datagrams),
      get address() {
        return self.address;
      },
    },
    identity: () => identityOf(netns, agent),
    replace: async (replacement) => {
      book.change(self.name, replacement);
      await replacements.replace(network, stack.renew);
      for (const service of services) service.renew();
    },
    packets: (filter) => watchPackets(options.docker, netns, filter),
    missingData: async () => {
      const checks = services
        .filter(({ name }) => usersOwn.has(name))
        .map(async (one) => writesOffDisk(one, { folders: await one.foldersOffDisk() }));
      return (await allAfterSettled(checks)).flat();
    },
    giveWay: async (yes) => {
      await allAfterSettled(services.map((service) => service.giveWay(yes)));
    },
    ...(options.needs.has('skewable-clock') && { clock: { skew: (skew) => setSkew(agent, skew) } }),
    [Symbol.asyncDispose]: async () => {
      agent[Symbol.dispose]();
    },
  };
}

function rulesOf(agent: Agent, { self, book, degrader }: DockerMachineOptions): RenewableNetwork {
  const { addresses, macOf } = book;
  const wiring = bridgeWiring({
    addresses,
    floods: true,
    macsOf: (peer) => [macOf(peer) ?? []].flat(),
    links: () => [{ device: 'eth0', mac: macOf(self.name) }],
  });
  return machineNetwork({
    agent,
    machine: self.name,
    addresses,
    wiring,
    degrader,
    devices: ['eth0'],
  });
}

function processesOf(
  services: readonly DockerService[],
  agent: Agent,
  { plan, self }: DockerMachineOptions,
): Pick<PowerOptions, 'stop' | 'kill' | 'start'> {
  const addsAddresses = ({ name }: DockerService): boolean =>
    plan.services.some((one) => one.name === name && one.capabilities?.includes('NET_ADMIN'));
  const kill = (some: readonly DockerService[]) =>
    allAfterSettled(some.map((service) => service.cutPower()));
  return {
    stop: () =>
      allAfterSettled(services.filter((one) => one.wasStarted()).map((one) => one.shutDown())),
    kill: async () => {
      // Kill these first, so that the machine loses its addresses at once. On a busy host, killing
      // all other services takes longer than another machine needs to take the addresses over.
      await kill(services.filter(addsAddresses));
      await removeAddedAddresses(agent, [{ device: 'eth0', address: self.address }]);
      await kill(services.filter((service) => !addsAddresses(service)));
    },
    start: async (how) => {
      for (const service of services) await service.restorePower(how);
    },
  };
}

/** Starts the machine's network container and the agent in it. */
async function networkOf(
  options: DockerMachineOptions,
  marked: Readonly<Record<string, string>>,
): Promise<{ stack: NetworkStack; clock: FakeClock }> {
  const clock = await fakeClock(options, marked);
  const stack = await startNetworkStack({
    ...options,
    image: options.imageOf('machine'),
    labels: marked,
    binds: [...clock.binds, ...bindsOf(options.shared, '/shared')],
    sysctls: Object.assign({}, ...options.plan.services.map(({ sysctls }) => sysctls)),
  });
  return { stack, clock };
}

async function diskOf(
  options: DockerMachineOptions,
  marked: Readonly<Record<string, string>>,
): Promise<PoweredDisk | undefined> {
  const { docker, plan, self, diskStore, imageOf, name } = options;
  if (diskStore === undefined) return undefined;
  const folders = plan.services.flatMap(({ data }) => data).length;
  return dockerDisk({
    docker,
    diskStore: await diskStore,
    machine: self.name,
    image: imageOf('machine'),
    name,
    labels: marked,
    folders,
    tools: options.tools,
    barriers: plan.barriers ?? 'on',
  });
}

interface FakeClock {
  readonly binds: readonly string[];
  readonly environment: Readonly<Record<string, string>>;
}

/** Creates a volume that Docker fills with the clock skew library from the machine image. */
async function fakeClock(
  { docker, needs, name }: DockerMachineOptions,
  marked: Readonly<Record<string, string>>,
): Promise<FakeClock> {
  if (!needs.has('skewable-clock')) return { binds: [], environment: {} };
  const Name = `${name}-skew`;
  await docker.createVolume({ Name, Labels: { ...marked } });
  return { binds: [`${Name}:${FAKE_CLOCK_FOLDER}`], environment: fakeClockEnvironment };
}

interface Parts {
  readonly netns: Docker.Container;
  readonly disk: PoweredDisk | undefined;
  readonly marked: Readonly<Record<string, string>>;
  readonly clock: FakeClock;
}

function servicesOf(
  options: DockerMachineOptions,
  { netns, disk, marked, clock }: Parts,
): readonly DockerService[] {
  const { docker, plan, self, book, imageOf, images, name, shared, onLog } = options;
  const volumes = [...(disk?.volumes ?? [])];
  const dataBinds = new Map(
    plan.services.map(({ name, data }) => [
      name,
      volumes.splice(0, data.length).map((volume, index) => `${volume}:${data[index]}`),
    ]),
  );
  const sharing = plan.services.flatMap((one) =>
    one.seesDataOf ? [one.name, one.seesDataOf] : [],
  );
  let latest: Promise<unknown> = Promise.resolve();
  const inTurn: InTurn = (create) => {
    const created = latest.then(create, create);
    latest = created;
    return created;
  };
  return plan.services.map((service) =>
    dockerService({
      docker,
      clock: monotonicClock,
      plan: {
        ...service,
        environment: (...where) => ({ ...service.environment(...where), ...clock.environment }),
      },
      self,
      hosts: book.hosts,
      netns,
      image: imageOf(service.image),
      tagOf: (image) => images.get(image),
      containerName: serviceContainerName(name, service.name),
      labels: { ...marked, [labels.service]: service.name },
      binds: [
        ...clock.binds,
        ...bindsOf(shared, service.sharedFolder),
        ...[service.name, service.seesDataOf ?? ''].flatMap((owner) => dataBinds.get(owner) ?? []),
      ],
      tools: options.tools,
      hasDisk: disk !== undefined,
      inTurn: sharing.includes(service.name) ? inTurn : undefined,
      layers: disk,
      writesAnywhere: isUserDefined(service),
      onLog,
      onContainer: (id) => options.onContainer(id, `${self.name}/${service.name}`),
    }),
  );
}

interface NetworkStackOptions extends Omit<NetnsContainerOptions, 'hosts'> {
  readonly self: KnownHost;
  readonly book: HostBook;
  /** If undefined, the names of all machines are in /etc/hosts. */
  readonly nameServers: NameServers | undefined;
}

/** A machine's network namespace with its agent. Both values stay valid when it is renewed. */
interface NetworkStack {
  readonly container: Docker.Container;
  readonly agent: Agent;
  /** Replaces the namespace by one with the machine's current name and address. */
  renew(): Promise<void>;
}

async function startNetworkStack(options: NetworkStackOptions): Promise<NetworkStack> {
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
