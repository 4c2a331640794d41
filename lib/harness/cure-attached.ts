import { rmSync } from 'node:fs';
import { allEnded } from '../core/all-ended.ts';
import { type AttachedProject, placesOf } from '../core/attached-project.ts';
import { messageOf } from '../core/errors.ts';
import type { JournalEntry } from '../core/journal.ts';
import { cureNetwork } from '../engine/attached/cure-network.ts';
import { restore } from '../engine/attached/restore.ts';
import type { Ready } from '../engine/set-up.ts';
import { faults } from '../faults/index.ts';
import { type DeadJournal, deadJournals } from './journal-file.ts';

type Engine = Ready['docker'];

/** The result of healing the faults that a dead process left in an attached project. */
export interface CuredProject {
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
export async function cureAttached(
  docker: Engine,
  folder: string,
): Promise<readonly CuredProject[]> {
  const cured: CuredProject[] = [];
  for (const journal of deadJournals(folder)) {
    if (journal.attached !== undefined) cured.push(await cure(docker, journal, journal.attached));
  }
  return cured;
}

async function cure(
  docker: Engine,
  { path, inForce }: DeadJournal,
  attached: AttachedProject,
): Promise<CuredProject> {
  const cured = inForce.map(({ fault, services }) => `${fault.kind} at ${services.join(', ')}`);
  const failed: string[] = [];
  const trying = (what: string, act: () => Promise<readonly string[]>) =>
    act().then(
      (done) => cured.push(...done.map((words) => `${what}: ${words}`)),
      (error: unknown) => failed.push(`${what}: ${messageOf(error)}`),
    );
  // Always clean the network, because helper containers may have left rules even without an active
  // fault.
  await allEnded(
    attached.machines
      .filter(({ network }) => network === 'own')
      .map(({ name, services: [owner] }) =>
        trying(name, async () => {
          if (owner !== undefined) await cureNetwork(docker, owner.container);
          return [];
        }),
      ),
  );
  // The owner of a network namespace comes before the containers that have joined it.
  for (const { machine, service } of placesOf(attached)) {
    const name = `${machine.name}/${service.name}`;
    if (isHarmed(name, inForce)) await trying(name, () => restore(docker, service));
  }
  if (failed.length === 0) rmSync(path, { force: true });
  return { project: attached.project, cured, failed };
}

/** Whether a service fault was active on it. Network rules do not affect its processes. */
const isHarmed = (service: string, inForce: readonly JournalEntry[]): boolean =>
  inForce.some(({ fault: { kind, settings }, services }) => {
    const befalls = faults.find((one) => one.kind === kind)?.bind(settings).befalls;
    return befalls === 'services' && services.includes(service);
  });
