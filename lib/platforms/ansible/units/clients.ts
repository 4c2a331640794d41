import { allAfterSettled } from '../../../core/async/all-after-settled.ts';
import type { StartClient } from '../../../core/cluster/machine.ts';
import { CLIENTS } from '../../../core/cluster/network.ts';
import { startClientProcess } from '../../docker/api/client-process.ts';
import { labels as labelNames } from '../../docker/api/labels.ts';
import type { Building } from '../../docker/docker-platform.ts';
import { cgroupParent } from '../../docker/machines/cgroup-parent.ts';
import { sharesOf } from '../../docker/machines/limits.ts';
import type { PrivateNetworks } from '../../docker/private-network/networks.ts';
import type { AnsiblePlan } from '../plan.ts';

export interface ClientsOptions extends Building {
  readonly plan: AnsiblePlan;
  readonly networks: PrivateNetworks;
}

/** Starts an idle container for each of the user's own clients, on the clients' side of the network. */
export async function startClients({
  docker,
  plan,
  networks,
  labels,
  imageOf,
  onLog,
}: ClientsOptions): Promise<StartClient> {
  const planned = plan.containers.filter(({ machine }) => machine === CLIENTS);
  const clients = await allAfterSettled(
    planned.map(async ({ service, namespace }) => {
      const image = imageOf(plan.clientFolders.get(service) ?? service);
      const owner = networks.namespaces.find((one) => one.planned.id === namespace);
      const container = await docker.createContainer({
        Image: image,
        Labels: { ...labels, [labelNames.machine]: CLIENTS, [labelNames.service]: service },
        // The image may have no `sleep`.
        Entrypoint: ['/busybox', 'sleep', '3650d'],
        Healthcheck: { Test: ['NONE'] },
        HostConfig: {
          NetworkMode: `container:${owner?.name}`,
          CpuShares: await sharesOf(docker, false),
          CgroupParent: await cgroupParent(docker),
        },
      });
      await container.putArchive(
        await networks.networkSwitch.container.getArchive({ path: '/tools/busybox' }),
        { path: '/' },
      );
      await container.start();
      const { Entrypoint: entrypoint, Cmd: args } = (await docker.getImage(image).inspect()).Config;
      return { service, container, command: [entrypoint ?? [], args ?? []].flat() };
    }),
  );
  return (name, onLine, environment) => {
    const client = clients.find(({ service }) => service === name);
    if (client === undefined) throw new RangeError(`${name} is not a client`);
    // It becomes a part of the name of a file.
    const service = name.replaceAll('/', '-');
    return startClientProcess({
      ...client,
      docker,
      onLine,
      environment,
      onLog: (line) => onLog({ machine: CLIENTS, service, line }),
    });
  };
}
