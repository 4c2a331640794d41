import { seconds } from '../core/text/duration.ts';
import type { Aim, Move } from '../model/product/survival-promise.ts';
import { all, role, rolling, service, type Target } from '../model/scenario/target.ts';
import { diskStall } from './disk/stall.ts';
import { degrade } from './network/degrade.ts';
import { partition } from './network/partition.ts';
import { unplug } from './network/unplug.ts';
import { powerCycle } from './power/power-cycle.ts';
import { reboot } from './power/reboot.ts';
import { kill } from './process/kill.ts';
import { pause } from './process/pause.ts';
import { restart } from './process/restart.ts';
import { stop } from './process/stop.ts';

type Range = Move['lastsMs'];
type AtRole = Extract<Aim, { at: 'role' }>;

/** A time range in seconds. */
export const between = (least: number, most: number): Range => [seconds(least), seconds(most)];

export const oneMachine: Aim = { at: 'machine' };
export const only = (name: string): Aim => ({ at: 'machine', service: name });
export const withRole = (name: 'primary' | 'replica', of?: string): AtRole => ({
  at: 'role',
  target: role(name, of === undefined ? {} : { of }),
});
export const serviceOf = (name: string, aim: AtRole): Aim => ({
  at: 'role',
  target: service(name, aim.target),
});
export const group = (target: Target): Aim => ({ at: 'group', target });
export const inTurn = (name?: string): Aim => ({
  at: 'group',
  target: rolling(name === undefined ? all() : service(name, all())),
});

type MoveOf = (aim: Aim, lastsMs: Range) => Move;

const moveOf =
  (kind: string, fault: Move['fault']): MoveOf =>
  (aim, lastsMs) => ({ kind, aim, lastsMs, fault });

export const killing = moveOf('kill', (downFor) => kill({ downFor }));
export const stopping = moveOf('stop', (downFor) => stop({ downFor }));
export const pausing = moveOf('pause', (lasts) => pause({ lasts }));
export const cuttingPower = moveOf('power-cycle', (offFor) => powerCycle({ offFor }));
/** Machines that lose power together, and come back one after another, the last first. */
export const cuttingPowerWithStaggeredReturn = moveOf('power-cycle', (offFor) =>
  powerCycle({ offFor, backEveryMs: seconds(4), backIn: 'reverse' }),
);
export const rebooting = moveOf('reboot', (offFor) => reboot({ offFor }));
export const isolating = moveOf('partition', (lasts) => partition({ lasts }));
export const unplugging = moveOf('unplug', (lasts) => unplug({ lasts }));
export const degrading = moveOf('degrade', (lasts) =>
  degrade({ lasts, delayMs: 50, jitterMs: 10, loss: 0.02 }),
);
export const losingPackets = moveOf('degrade', (lasts) => degrade({ lasts, loss: 0.05 }));
export const stallingDisk = moveOf('disk-stall', (lasts) => diskStall({ lasts }));

/** The faults that a highly available system is meant to survive on any one of its machines. */
export const movesOnOneMachine = (lastsMs: Range): readonly Move[] =>
  [killing, stopping, pausing, cuttingPower, rebooting, isolating, unplugging].map((move) =>
    move(oneMachine, lastsMs),
  );

export const restarting = (aim: Aim): Move => ({
  kind: 'restart',
  aim,
  lastsMs: [0, 0],
  fault: () => restart(),
});
