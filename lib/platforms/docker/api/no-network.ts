import type Docker from 'dockerode';

/**
 * Options for a container without a network. With only the network mode `none`, Docker still runs
 * programs to set up a namespace, which is a third of the time that such a container takes to start
 * and exit.
 */
export const withoutNetwork = (host: Docker.HostConfig): Docker.ContainerCreateOptions => ({
  NetworkDisabled: true,
  HostConfig: { ...host, NetworkMode: 'none' },
});
