import type Docker from 'dockerode';
import { aheadOfServices } from '../machines/cpu-shares.ts';
import type { LinkDegrader } from './machine-network.ts';

const TUN = '/dev/net/tun';
const tunDevice = { PathOnHost: TUN, PathInContainer: TUN, CgroupPermissions: 'rwm' };

/** What a container needs so that its agent can control a network. */
export const agentRights = (degrader: LinkDegrader): Docker.HostConfig => ({
  CapAdd: ['NET_ADMIN', 'NET_RAW', 'SYS_NICE'],
  Devices: degrader === 'wire' ? [tunDevice] : [],
});

/** The rights and the CPU priority of a container that simulates network hardware. */
export async function helperSettings(
  docker: Docker,
  degrader: LinkDegrader,
): Promise<Docker.HostConfig> {
  return {
    ...agentRights(degrader),
    // Delaying packets and measuring the delay need real-time priority, which CONFIG_RT_GROUP_SCHED
    // denies to containers. High CPU shares replace it.
    ...(await aheadOfServices(docker)),
  };
}
