import { join } from 'node:path';
import type { Topology } from '../../core/model/topology.ts';
import { packageFolder } from '../../core/package-folder.ts';
import { type Ready, type SetUpOptions, setUp } from '../../engine/setup/set-up.ts';

/** Sets up Docker, the machine image and the images of all services of these topologies. */
export function setUpFor(
  topologies: readonly Topology[],
  surroundings: Omit<SetUpOptions, 'images' | 'folder'>,
): Promise<Ready> {
  const machines = topologies.flatMap((topology) => topology.machines);
  const services = machines.flatMap((machine) => machine.services.map(({ image }) => image));
  const images = [...new Set(['machine', ...services])];
  return setUp({ images, folder: join(packageFolder, 'images'), ...surroundings });
}
