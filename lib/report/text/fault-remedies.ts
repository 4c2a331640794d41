const PROCESS =
  'Look in its log for an exit or a restart of its own. Do not overlap it with other faults of the service.';
const STOP =
  'Look in its log for why it did not end cleanly on its stop signal. If it cannot, use kill.';
const POWER =
  'The machine must be on and connected before the fault. Do not overlap it with other power or network faults.';
const LINKS =
  'The fault must cut a link that worked before. Check its target, and do not overlap it with other network or power faults.';
const DISK =
  'The disk must work before the fault. Do not overlap it with other disk or power faults.';

/** What to do about a failed proof, by the kind of the fault or step. */
export const FAULT_REMEDIES: Readonly<Record<string, string>> = {
  kill: PROCESS,
  crash: 'Set `program` to a name that `ps -e` shows in the targeted service.',
  stop: STOP,
  restart: STOP,
  pause:
    'The service must accept connections when it is frozen. Pause it when it has started, and while no network fault affects it. A `program` must be one that `ps -e` shows in it.',
  'power-cycle': POWER,
  reboot: `${POWER} Its services must end cleanly on their stop signal.`,
  replace: POWER,
  'bmc-unreachable': 'A machine or a client must reach the BMC before the fault, and after it.',
  partition: LINKS,
  unplug: LINKS,
  'link-down': LINKS,
  degrade:
    'Choose values that differ more from the healthy link, and do not overlap it with other network faults.',
  reset:
    'Target a service whose client port accepts connections. For the links between nodes, use reset-peers.',
  'reset-peers':
    'Target a machine that has TCP connections to other machines. For the connections of clients, use reset.',
  dns: 'Target a machine whose name another machine can resolve before the fault.',
  'clock-skew':
    'Choose a larger `jumpMs` or `drift`. The fault cannot change the time of a program that bypasses the C library.',
  'disk-full': DISK,
  'disk-read-only': DISK,
  'disk-slow':
    'Choose a larger `delayMs` or a smaller `kibPerSecond`, and do not overlap it with other disk faults.',
  'disk-stall': DISK,
  'disk-error': DISK,
  'disk-wipe': `Target a machine that has written data in this run. ${POWER}`,
  'file-damage': POWER,
  'cpu-starve': 'Choose a smaller `cpus`, or run on a host with idle CPUs.',
  'memory-squeeze': 'Choose a `memoryMiB` below the limit that the service has already.',
  none: PROCESS,
  exec: 'The command must exist in the image, and the service must run. For a stopped service, set `offline: true`.',
  wait: 'The command must exist in the image of the service.',
  'start-service': 'Schedule it for a time at which the machine has power.',
  'stop-service': 'Schedule it for a time at which the machine has power.',
  write: 'Give the user the right that is named, or write to a system that is running.',
  load: 'Open fewer connections, or name a workload whose clients can keep idle ones.',
  join: 'Target what `heldBack` names, and only once. With Ansible, a play must select that host.',
  retire: STOP,
  'move-disk': 'Choose two machines with the same services, and a `from` that still has its data.',
  apply:
    'docs/reference/steps.md#apply lists what a run cannot apply. Review that part of the change yourself.',
  playbook: 'Choose a target that the hosts and the tags of a play select.',
  upgrade:
    'Target a machine that runs the product of this version or image. `to: previous` needs an earlier upgrade.',
};
