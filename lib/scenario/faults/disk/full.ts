import { z } from 'zod';
import { allAfterSettled } from '../../../core/async/all-after-settled.ts';
import { type FaultSpec, fault } from '../../../core/model/fault.ts';
import { duration } from '../../../core/schema/duration.ts';
import { recipe } from '../../../core/schema/recipe.ts';
import { startAttendedServices } from '../proofs.ts';
import { changeDisks } from './proofs.ts';

/** Fills the disk of every machine of the target for `lasts` ms. */
export const diskFull = recipe({
  word: 'disk-full',
  options: z.strictObject({ lasts: duration.describe('How long it lasts.') }),
  make: ({ lasts }): FaultSpec => ({ kind: 'disk-full', settings: {}, lastsMs: lasts }),
});

/** The size of the test write. It exceeds the free space in partly used blocks. */
const TRIAL_KIB = 4_096;

/** Simulates another program using all disk space: writes fail with ENOSPC, reads still work. */
export const diskFullFault = fault({
  kind: 'disk-full',
  builder: diskFull,
  affects: 'machines',
  needs: ['disks'],
  needsData: true,
  settings: z.strictObject({}),
  inject: (context) =>
    changeDisks(context, {
      change: (disk) => disk.fill(),
      probe: (disk) => disk.tryWrite({ kib: TRIAL_KIB }),
      what: 'write',
      wanted: ['ENOSPC'],
    }),
  heal: async ({ machines, services }) => {
    await allAfterSettled(machines.map(({ disk }) => disk.drain()));
    await startAttendedServices(services);
  },
});
