import type Docker from 'dockerode';
import type { Topology } from '../core/topology.ts';

interface SharedFolderOptions {
  readonly docker: Docker;
  readonly run: string;
  readonly labels: Readonly<Record<string, string>>;
}

/**
 * The volume that services of several machines have in common; undefined where none asks for it. It lies in memory for
 * as long as a container has it: the holders of the machines do, which no power cut ends.
 */
export async function sharedVolume(
  { machines }: Topology,
  { docker, run, labels }: SharedFolderOptions,
): Promise<string | undefined> {
  const services = machines.flatMap((machine) => machine.services);
  if (services.every(({ sharedFolder }) => sharedFolder === undefined)) return undefined;
  const Name = `blackstart-${run}-shared`;
  const DriverOpts = { type: 'tmpfs', device: 'tmpfs', o: 'size=256m' };
  await docker.createVolume({ Name, Driver: 'local', DriverOpts, Labels: { ...labels } });
  return Name;
}

/** `<volume>:<folder>`, where there are both. */
export const bindsOf = (
  volume: string | undefined,
  folder: string | undefined,
): readonly string[] =>
  volume === undefined || folder === undefined ? [] : [`${volume}:${folder}`];
