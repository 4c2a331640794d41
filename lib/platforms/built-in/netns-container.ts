import type Docker from 'dockerode';
import { GenericContainer } from 'testcontainers';
import type { Host } from '../../core/cluster/machine.ts';
import { cgroupParent } from '../docker/machines/cgroup-parent.ts';
import { HARDWARE_SHARES } from '../docker/machines/cpu-shares.ts';
import type { Network } from '../docker/network/create.ts';
import { type KnownHost, namesOf } from './host-book.ts';

export interface NetnsContainerOptions {
  readonly docker: Docker;
  readonly image: string;
  readonly name: string;
  readonly network: Network;
  readonly self: Host;
  /** The machines whose names are in its /etc/hosts. */
  readonly hosts: readonly KnownHost[];
  /** The kernel settings for its network namespace. */
  readonly sysctls: Readonly<Record<string, string>>;
  readonly labels: Readonly<Record<string, string>>;
  /** `<volume>:<folder>`. */
  readonly binds: readonly string[];
  /** The devices of the Docker host that it may use. */
  readonly devices: readonly string[];
}

/**
 * Starts the small container that owns a machine's network namespace and address. Services join
 * that namespace, so the address survives their restarts.
 */
export async function startNetnsContainer(
  options: NetnsContainerOptions,
): Promise<Docker.Container> {
  const { docker, name, labels, binds, self, hosts } = options;
  const volumes = binds.map((bind) => {
    const [source = '', target = ''] = bind.split(':');
    return { source, target };
  });
  const started = await new NetnsContainer(options, await cgroupParent(docker))
    .withName(name)
    .withLabels({ ...labels })
    .withAddedCapabilities('NET_ADMIN', 'NET_RAW', 'SYS_NICE')
    .withExtraHosts(hosts.flatMap(entriesOf))
    .withHostname(self.hostname ?? self.name)
    .withBindMounts(volumes)
    .withAutoCleanup(false)
    .start();
  return docker.getContainer(started.getId());
}

const entriesOf = (known: KnownHost) =>
  namesOf(known).map((host) => ({ host, ipAddress: known.address }));

/**
 * testcontainers has no options for addresses, devices or sysctls, so they go into the create
 * request.
 */
class NetnsContainer extends GenericContainer {
  constructor(
    { image, network, self, devices, sysctls }: NetnsContainerOptions,
    parent: string | undefined,
  ) {
    super(image);
    // Delaying packets and measuring the delay need real-time priority, which CONFIG_RT_GROUP_SCHED
    // denies to containers. High CPU shares replace it.
    this.hostConfig.CpuShares = HARDWARE_SHARES;
    if (parent !== undefined) this.hostConfig.CgroupParent = parent;
    this.hostConfig.Sysctls = { ...sysctls };
    this.withNetworkMode(network.name);
    this.createOpts.NetworkingConfig = {
      EndpointsConfig: { [network.name]: { IPAMConfig: { IPv4Address: self.address } } },
    };
    this.hostConfig.Devices = devices.map((device) => ({
      PathOnHost: device,
      PathInContainer: device,
      CgroupPermissions: 'rwm',
    }));
  }
}
