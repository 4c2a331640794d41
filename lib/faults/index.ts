import type { AnyFault } from '../core/model/fault.ts';
import { diskErrorFault } from './disk/error.ts';
import { diskFullFault } from './disk/full.ts';
import { diskReadOnlyFault } from './disk/read-only.ts';
import { diskSlowFault } from './disk/slow.ts';
import { diskStallFault } from './disk/stall.ts';
import { degradeFault } from './network/degrade.ts';
import { partitionFault } from './network/partition.ts';
import { resetFault } from './network/reset.ts';
import { unplugFault } from './network/unplug.ts';
import { noneFault } from './none.ts';
import { powerCycleFault } from './power/power-cycle.ts';
import { rebootFault } from './power/reboot.ts';
import { crashFault } from './process/crash.ts';
import { killFault } from './process/kill.ts';
import { pauseFault } from './process/pause.ts';
import { restartFault } from './process/restart.ts';
import { stopFault } from './process/stop.ts';
import { clockSkewFault } from './resources/clock-skew.ts';
import { cpuStarveFault } from './resources/cpu-starve.ts';
import { memorySqueezeFault } from './resources/memory-squeeze.ts';

/** Every fault that a schedule may name. */
export const faults: readonly AnyFault[] = [
  killFault,
  crashFault,
  stopFault,
  restartFault,
  pauseFault,
  powerCycleFault,
  rebootFault,
  partitionFault,
  unplugFault,
  degradeFault,
  resetFault,
  clockSkewFault,
  diskFullFault,
  diskReadOnlyFault,
  diskSlowFault,
  diskStallFault,
  diskErrorFault,
  cpuStarveFault,
  memorySqueezeFault,
  noneFault,
];
