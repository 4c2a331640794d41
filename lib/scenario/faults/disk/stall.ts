import { z } from 'zod';
import { allAfterSettled } from '../../../core/async/all-after-settled.ts';
import { NO_ANSWER, workingDisk } from '../../../core/cluster/disk.ts';
import { between } from '../../../core/history/instant.ts';
import { type FaultSpec, fault, UNTIL_HEALED_MS } from '../../../core/model/fault.ts';
import { duration } from '../../../core/schema/duration.ts';
import { recipe } from '../../../core/schema/recipe.ts';
import { startStoppedServices } from '../proofs.ts';
import { proofOfTrial, proofOfWriting } from './proofs.ts';

/** Makes the disk of every machine of the target stop responding for `lasts` ms. */
export const diskStall = recipe({
  word: 'disk-stall',
  options: z.strictObject({ lasts: duration.describe('How long it lasts.') }),
  make: ({ lasts }): FaultSpec => ({ kind: 'disk-stall', settings: {}, lastsMs: lasts }),
});

/** A working disk responds 100 times faster. The proof waits this long, so no stall is shorter. */
const RESPONDS_WITHIN_MS = 400;

/**
 * Simulates a controller reset or an array failover: every request waits, none fails, and all
 * complete in the end.
 */
export const diskStallFault = fault({
  kind: 'disk-stall',
  builder: diskStall,
  affects: 'machines',
  needs: ['disks', 'faulty-disks'],
  needsData: true,
  settings: z.strictObject({}),
  inject: async ({ clock, machines }) => {
    const readAll = () =>
      allAfterSettled(machines.map(({ disk }) => disk.tryRead({ withinMs: RESPONDS_WITHIN_MS })));
    const before = await readAll();
    const from = clock.now();
    const stalled = { ...workingDisk, delayMs: UNTIL_HEALED_MS };
    await allAfterSettled(machines.map(({ disk }) => disk.turn(stalled)));
    return {
      ...between(from, clock.now()),
      prove: async () => {
        const now = await readAll();
        const unknown = { outcome: 'not tried', tookMs: 0 };
        return machines.map((machine, index) =>
          proofOfTrial(machine, 'read', before[index] ?? unknown, now[index] ?? unknown, [
            NO_ANSWER,
          ]),
        );
      },
      proveHealed: () => allAfterSettled(machines.map(proofOfWriting)),
    };
  },
  heal: async ({ machines, services }) => {
    await allAfterSettled(machines.map(({ disk }) => disk.turn(workingDisk)));
    await startStoppedServices(services);
  },
});
