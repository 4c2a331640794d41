import type Docker from 'dockerode';

/**
 * The names of a run's containers, shared by the code that creates them and the code that finds
 * them.
 */
export const machineContainerName = (run: string, machine: string): string =>
  `blackstart-${run}-${machine}`;

export const serviceContainerName = (machineContainer: string, service: string): string =>
  `${machineContainer}-${service}`;

/** The container that owns the network namespace of a machine. */
export const machineContainer = (docker: Docker, run: string, machine: string): Docker.Container =>
  docker.getContainer(machineContainerName(run, machine));
