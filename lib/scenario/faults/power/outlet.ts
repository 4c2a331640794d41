import type { Clock } from '../../../core/async/clock.ts';
import { serialQueue } from '../../../core/async/serial-queue.ts';
import { nothingCached } from '../../../core/cluster/disk.ts';
import {
  type Machine,
  machineWith,
  type PowerCut,
  type PowerOnOptions,
} from '../../../core/cluster/machine.ts';
import { partOf } from '../../../core/cluster/parts.ts';
import type { Instant } from '../../../core/history/instant.ts';

/** A machine behind a power switch. It has power only if both the switch and the mains are on. */
export interface Outlet {
  /** The machine as faults see it. They cut the mains. */
  readonly machine: Machine;
  switchOff(): Promise<Instant>;
  /** Resolves to whether the machine has power afterwards. */
  switchOn(): Promise<boolean>;
}

type Breaker = 'mains' | 'switch';

/** A reboot by the switch does not end a power cut, and the end of a power cut does not undo a fence. */
export function outletOf(machine: Machine, clock: Clock): Outlet {
  const { power } = machine;
  const open = new Set<Breaker>();
  const inTurn = serialQueue();
  const cut = (breaker: Breaker, off: () => Promise<PowerCut>): Promise<PowerCut> =>
    inTurn(async () => {
      const hadPower = open.size === 0;
      open.add(breaker);
      return hadPower ? off() : { at: clock.now(), uncertaintyMs: 0, cacheLoss: nothingCached };
    });
  const close = (breaker: Breaker, how?: PowerOnOptions): Promise<boolean> =>
    inTurn(async () => {
      open.delete(breaker);
      if (open.size === 0) await machine.power?.restore(how);
      return open.size === 0;
    });
  return {
    switchOff: () => cut('switch', () => partOf(machine, 'power').cut()),
    switchOn: () => close('switch'),
    machine: machineWith(machine, {
      power: power && {
        isOn: power.isOn,
        cut: (how) => cut('mains', () => power.cut(how)),
        shutDown: () => cut('mains', () => power.shutDown()),
        restore: async (how) => {
          await close('mains', how);
        },
      },
    }),
  };
}
