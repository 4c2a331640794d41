import { rmSync } from 'node:fs';
import { allAfterSettled } from '../../core/async/all-after-settled.ts';
import { type AttachedProject, servicesWithMachines } from '../../core/cluster/attached-project.ts';
import { messageOf } from '../../core/errors/errors.ts';
import type { JournalEntry } from '../../core/model/journal.ts';
import { healNetwork } from '../../platforms/attached/heal-network.ts';
import { restore } from '../../platforms/attached/restore.ts';
import type { Ready } from '../../platforms/docker/setup/set-up.ts';
import { faults } from '../../scenario/faults/index.ts';
import { type DeadJournal, deadJournals } from './journal-file.ts';

type DockerClient = Ready['docker'];

/** The result of healing the faults that a dead process left in an attached project. */
export interface HealedProject {
  readonly project: string;
  /** The faults that were active, and the steps taken to heal them. */
  readonly cured: readonly string[];
  /** The steps that failed. The journal is kept, so they are tried again. */
  readonly failed: readonly string[];
}

/**
 * Heals the faults that dead processes left in attached containers, using their journals. It
 * removes network rules, and restores paused, stopped or limited containers. Containers without a
 * fault are not touched: if one is not running, its owner may have stopped it.
 */
export async function healAttached(
  docker: DockerClient,
  folder: string,
): Promise<readonly HealedProject[]> {
  const healed: HealedProject[] = [];
  for (const journal of deadJournals(folder)) {
    if (journal.attached !== undefined)
      healed.push(await healProject(docker, journal, journal.attached));
  }
  return healed;
}

async function healProject(
  docker: DockerClient,
  { path, inForce }: DeadJournal,
  attached: AttachedProject,
): Promise<HealedProject> {
  const healed = inForce.map(({ fault, services }) => `${fault.kind} on ${services.join(', ')}`);
  const failed: string[] = [];
  const trying = (what: string, act: () => Promise<readonly string[]>) =>
    act().then(
      (done) => healed.push(...done.map((words) => `${what}: ${words}`)),
      (error: unknown) => failed.push(`${what}: ${messageOf(error)}`),
    );
  // Always clean the network, because helper containers may have left rules even without an active
  // fault.
  await allAfterSettled(
    attached.machines
      .filter(({ network }) => network === 'own')
      .map(({ name, services: [owner] }) =>
        trying(name, async () => {
          if (owner !== undefined) await healNetwork(docker, owner.container);
          return [];
        }),
      ),
  );
  // The owner of a network namespace comes before the containers that have joined it.
  for (const { machine, service } of servicesWithMachines(attached)) {
    const name = `${machine.name}/${service.name}`;
    if (hasServiceFault(name, inForce)) await trying(name, () => restore(docker, service));
  }
  if (failed.length === 0) rmSync(path, { force: true });
  return { project: attached.project, cured: healed, failed };
}

/** Whether a service fault was active on it. Network rules do not affect its processes. */
const hasServiceFault = (service: string, inForce: readonly JournalEntry[]): boolean =>
  inForce.some(({ fault: { kind, settings }, services }) => {
    const befalls = faults.find((one) => one.kind === kind)?.bind(settings).affects;
    return befalls === 'services' && services.includes(service);
  });
