import type Docker from 'dockerode';
import { GenericContainer } from 'testcontainers';
import { isOlder } from '../../core/text/versions.ts';
import type { Host } from '../../model/cluster/machine.ts';
import { withoutLabel } from '../docker/api/container-options.ts';
import type { Network } from '../docker/network/create.ts';
import type { LinkDegrader } from '../docker/network/machine-network.ts';
import {
  deviceSysctls,
  helperSettings,
  SERVER_SYSCTLS,
} from '../docker/network/namespace-settings.ts';
import { type KnownHost, namesOf } from './host-book.ts';

export interface NetnsContainerOptions {
  readonly docker: Docker;
  readonly image: string;
  readonly name: string;
  readonly network: Network;
  readonly self: Host;
  /** The machines whose names are in its /etc/hosts. */
  readonly hosts: readonly KnownHost[];
  /** The kernel settings in which its network namespace differs from a server's. */
  readonly sysctls: Readonly<Record<string, string>>;
  readonly labels: Readonly<Record<string, string>>;
  /** `<volume>:<folder>`. */
  readonly binds: readonly string[];
  readonly degrader: LinkDegrader;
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
  const settings = await helperSettings(docker, options.degrader);
  const started = await new NetnsContainer(options, settings, await docker.version())
    .withName(name)
    .withLabels({ ...labels })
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
    { image, network, self, sysctls }: NetnsContainerOptions,
    settings: Docker.HostConfig,
    version: Docker.DockerVersion,
  ) {
    super(image);
    const { ofContainer, ofEndpoint } = cardSettings(version);
    Object.assign(this.hostConfig, settings, {
      SecurityOpt: withoutLabel(),
      Sysctls: { ...SERVER_SYSCTLS, ...ofContainer, ...sysctls },
    });
    this.withNetworkMode(network.name);
    this.createOpts.NetworkingConfig = {
      EndpointsConfig: {
        [network.name]: { IPAMConfig: { IPv4Address: self.address }, ...ofEndpoint },
      },
    };
  }
}

/** From API 1.46, the sysctls of a network card belong to its endpoint. Docker 26.0.0 cannot set them: moby issue 47619. */
function cardSettings({ ApiVersion, Version }: Docker.DockerVersion): {
  readonly ofContainer?: NetnsContainerOptions['sysctls'];
  readonly ofEndpoint?: Docker.EndpointSettings;
} {
  if (Version === '26.0.0') return {};
  if (isOlder(ApiVersion, '1.46')) return { ofContainer: deviceSysctls('eth0') };
  const list = Object.entries(deviceSysctls('IFNAME')).map((entry) => entry.join('='));
  return { ofEndpoint: { DriverOpts: { 'com.docker.network.endpoint.sysctls': list.join(',') } } };
}
