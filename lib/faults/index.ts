import type { AnyFault } from '../model/scenario/fault.ts';
import { diskErrorFault } from './disk/error.ts';
import { fileDamageFault } from './disk/file-damage.ts';
import { diskFullFault } from './disk/full.ts';
import { diskReadOnlyFault } from './disk/read-only.ts';
import { diskSlowFault } from './disk/slow.ts';
import { diskStallFault } from './disk/stall.ts';
import { diskWipeFault } from './disk/wipe.ts';
import { degradeFault } from './network/degrade.ts';
import { dnsFault } from './network/dns.ts';
import { linkDownFault } from './network/link-down.ts';
import { partitionFault } from './network/partition.ts';
import { resetFault } from './network/reset.ts';
import { resetPeersFault } from './network/reset-peers.ts';
import { unplugFault } from './network/unplug.ts';
import { noneFault } from './none.ts';
import { bmcUnreachableFault } from './power/bmc-unreachable.ts';
import { powerCycleFault } from './power/power-cycle.ts';
import { rebootFault } from './power/reboot.ts';
import { replaceFault } from './power/replace.ts';
import { crashFault } from './process/crash.ts';
import { killFault } from './process/kill.ts';
import { pauseFault } from './process/pause.ts';
import { restartFault } from './process/restart.ts';
import { stopFault } from './process/stop.ts';
import { clockSkewFault } from './resources/clock-skew.ts';
import { cpuStarveFault } from './resources/cpu-starve.ts';
import { memorySqueezeFault } from './resources/memory-squeeze.ts';
import { applyStep } from './steps/apply.ts';
import { execStep } from './steps/exec.ts';
import { joinStep } from './steps/join.ts';
import { loadStep } from './steps/load.ts';
import { moveDiskStep } from './steps/move-disk.ts';
import { playbookStep } from './steps/playbook.ts';
import { retireStep } from './steps/retire.ts';
import { startServiceStep } from './steps/start-service.ts';
import { stopServiceStep } from './steps/stop-service.ts';
import { upgradeStep } from './steps/upgrade.ts';
import { waitStep } from './steps/wait.ts';
import { writeStep } from './steps/write.ts';

/** Every fault. */
export const faults: readonly AnyFault[] = [
  killFault,
  crashFault,
  stopFault,
  restartFault,
  pauseFault,
  powerCycleFault,
  rebootFault,
  replaceFault,
  bmcUnreachableFault,
  partitionFault,
  unplugFault,
  linkDownFault,
  degradeFault,
  resetFault,
  resetPeersFault,
  dnsFault,
  clockSkewFault,
  diskFullFault,
  diskReadOnlyFault,
  diskSlowFault,
  diskStallFault,
  diskErrorFault,
  diskWipeFault,
  fileDamageFault,
  cpuStarveFault,
  memorySqueezeFault,
  noneFault,
];

/** Every step of a runbook. */
export const steps: readonly AnyFault[] = [
  execStep,
  waitStep,
  writeStep,
  loadStep,
  startServiceStep,
  stopServiceStep,
  moveDiskStep,
  upgradeStep,
  playbookStep,
  applyStep,
  joinStep,
  retireStep,
];

/** Everything that a schedule may name. */
export const faultsAndSteps: readonly AnyFault[] = [...faults, ...steps];
