import { z } from 'zod';
import { allAfterSettled } from '../../core/async/all-after-settled.ts';
import { duration } from '../../core/schema/duration.ts';
import { recipe } from '../../core/schema/recipe.ts';
import { type FaultSpec, fault } from '../../model/scenario/fault.ts';
import { shutDownWithProofs } from './power-off.ts';

/** Shuts every machine of the target down cleanly, and starts it again after `offFor` ms. */
export const reboot = recipe({
  word: 'reboot',
  options: z.strictObject({ offFor: duration.describe('How long the power is off.') }),
  make: ({ offFor }): FaultSpec => ({ kind: 'reboot', settings: {}, lastsMs: offFor }),
});

/** Services are stopped and the disk is unmounted before the power goes off, so no data is lost. */
export const rebootFault = fault({
  kind: 'reboot',
  builder: reboot,
  affects: 'machines',
  needs: ['network-rules', 'socket-destroy', 'disks', 'power'],
  settings: z.strictObject({}),
  inject: shutDownWithProofs,
  heal: async ({ machines }) => {
    await allAfterSettled(machines.map((machine) => machine.power.restore()));
  },
});
