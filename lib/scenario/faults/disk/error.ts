import { z } from 'zod';
import { allAfterSettled } from '../../../core/async/all-after-settled.ts';
import { workingDisk } from '../../../core/cluster/disk.ts';
import type { MachineWith } from '../../../core/cluster/parts.ts';
import type { Proof } from '../../../core/history/format/fault-events.ts';
import { between } from '../../../core/history/instant.ts';
import { type FaultSpec, fault } from '../../../core/model/fault.ts';
import { duration } from '../../../core/schema/duration.ts';
import { recipe } from '../../../core/schema/recipe.ts';
import { startAttendedServices } from '../proofs.ts';
import { proofOfTrial, proofOfWriting, remount } from './proofs.ts';

const settingsSchema = z.strictObject({
  error: z.enum(['read', 'write', 'all']).describe('Which requests fail. Default: all.'),
});

/** Makes disk requests on every machine of the target fail with EIO for `lasts` ms. */
export const diskError = recipe({
  word: 'disk-error',
  options: settingsSchema.partial().extend({ lasts: duration.describe('How long it lasts.') }),
  make: ({ lasts, error = 'all' }): FaultSpec => ({
    kind: 'disk-error',
    settings: { error },
    lastsMs: lasts,
  }),
});

/**
 * Simulates a failing disk. If the file system becomes read-only (EROFS), that is part of the
 * fault, and a reboot heals it.
 */
export const diskErrorFault = fault({
  kind: 'disk-error',
  builder: diskError,
  affects: 'machines',
  needs: ['disks', 'faulty-disks', 'power'],
  needsData: true,
  settings: settingsSchema,
  inject: async ({ clock, machines }, { error }) => {
    const tryDisk = async ({ disk }: MachineWith<'disk'>) => ({
      write: await disk.tryWrite(),
      read: await disk.tryRead(),
    });
    const before = await allAfterSettled(machines.map(tryDisk));
    const from = clock.now();
    await allAfterSettled(machines.map(({ disk }) => disk.turn({ ...workingDisk, error })));
    const tried = error === 'all' ? (['read', 'write'] as const) : [error];
    return {
      ...between(from, clock.now()),
      prove: async () => {
        const proofs: Proof[] = [];
        for (const [index, machine] of machines.entries()) {
          const was = before[index];
          for (const what of tried) {
            // Read first, because a write may make the file system fail completely.
            const now = await (what === 'read' ? machine.disk.tryRead() : machine.disk.tryWrite());
            const unknown = { outcome: 'not tried', tookMs: 0 };
            const wanted = what === 'read' ? ['EIO'] : ['EIO', 'EROFS'];
            proofs.push(proofOfTrial(machine, what, was?.[what] ?? unknown, now, wanted));
          }
        }
        return proofs;
      },
      proveHealed: () => allAfterSettled(machines.map(proofOfWriting)),
    };
  },
  heal: async ({ machines, services }) => {
    for (const machine of machines) {
      await machine.disk.turn(workingDisk);
      const { outcome } = await machine.disk.tryWrite();
      if (outcome !== 'ok') await remount(machine);
    }
    await startAttendedServices(services);
  },
});
