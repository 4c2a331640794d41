import type Docker from 'dockerode';

/**
 * For a container that speaks to nobody. For the network `none` alone the engine still sets a namespace up, by
 * programs of its own: a third of the time that such a container takes to start and end.
 */
export const withoutNetwork = (host: Docker.HostConfig): Docker.ContainerCreateOptions => ({
  NetworkDisabled: true,
  HostConfig: { ...host, NetworkMode: 'none' },
});
