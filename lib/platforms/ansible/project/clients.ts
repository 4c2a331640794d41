import { join } from 'node:path';
import { CLIENTS } from '../../../core/cluster/network.ts';
import type { PlacedContainer } from '../../../core/deployment/plan.ts';
import { UsageError } from '../../../core/errors/errors.ts';
import type { Provisioner } from '../plan.ts';
import { sourceOf } from './layout.ts';
import { WORDING } from './wording.ts';

/** A container for each of the user's own clients, which are named by their folders. */
export const placeClients = (folders: readonly string[]): readonly PlacedContainer[] =>
  [...new Set(folders)].map((service, index) => {
    const id = `client.${index + 1}`;
    return { id, service, machine: CLIENTS, namespace: id };
  });

export const clientsIn = (placed: readonly PlacedContainer[]): readonly PlacedContainer[] =>
  placed.filter(({ machine }) => machine === CLIENTS);

/** @throws UsageError if it is not among the project's files, which the gate compares */
export function clientFolder(name: string, provisioner: Provisioner): string {
  const { workingFolder, files } = provisioner;
  if (files.includes(join(workingFolder, name, 'Dockerfile')))
    return sourceOf(provisioner, join(workingFolder, name));
  throw new UsageError(
    `expected a folder of the project with the Dockerfile of your client, found '${name}'`,
    { hint: WORDING.hints.relativePath },
  );
}
