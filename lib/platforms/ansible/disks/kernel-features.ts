import { disksIn, PAGE } from './device-names.ts';

interface Feature {
  readonly name: string;
  readonly driver: string;
  readonly device?: RegExp;
  /** What its tools print without the driver. */
  readonly error: RegExp;
}

/** No namespace covers these drivers, so a machine lacks them also if the host has them. */
const FEATURES: readonly Feature[] = [
  { name: 'LUKS', driver: 'device-mapper', error: /Cannot initialize device-mapper/ },
  {
    name: 'multipath',
    driver: 'device-mapper',
    device: /^mapper\/mpath/,
    error: /Can ?not communicate with kernel DM|DM multipath kernel driver/,
  },
  {
    name: 'software RAID',
    driver: 'md',
    device: /^md[\d/]|\/md-/,
    error: /mdadm: (Fail (to )?create md|(failed to create|unexpected failure opening) \/dev\/md)/,
  },
  {
    name: 'DRBD',
    driver: 'drbd',
    device: /^drbd/,
    error: /Module drbd not found|Failed to modprobe drbd/,
  },
  {
    name: 'ZFS',
    driver: 'zfs',
    device: /^zvol\//,
    error: /ZFS modules (are not|cannot be)|\/dev\/zfs (and \S+ are required|device is missing)/,
  },
  {
    name: 'a mapped RBD image',
    driver: 'rbd',
    device: /^rbd/,
    error: /failed to load rbd kernel module|rbd: sysfs write failed/,
  },
  {
    name: 'a loop device',
    driver: 'loop',
    device: /^loop/,
    error: /cannot find an unused loop device|failed to set ?up loop device/,
  },
  {
    name: 'LVM',
    driver: 'device-mapper',
    device: /^dm-|\/(dm|lvm)-|^[^/]+\/[^/]+$/,
    // `lvs` only warns of /dev/mapper/control, also in a task that fails for another reason.
    error: /device-mapper target\(s\) not detected|Creating logical volume .* failed/,
  },
];

const lackOf = (feature: Pick<Feature, 'name' | 'driver'> | undefined): string | undefined =>
  feature && `${feature.name} needs the kernel's ${feature.driver} driver, which a machine lacks`;

/** The kernel feature that would make this device, as a sentence. */
export const lackOfDevice = (path: string): string | undefined =>
  lackOf(FEATURES.find(({ device }) => device?.test(path.replace('/dev/', ''))));

/** What to do about the error of a task that misses a disk, or a kernel feature for one. */
export function diskRemedy(text: string): string | undefined {
  const lack = lackOf(FEATURES.find(({ error }) => error.test(text)));
  if (lack !== undefined)
    return `This task cannot work: ${lack}. Use plain disks or partitions in the test (${PAGE}).`;
  const [, kind] = /unknown filesystem type \\?'(\w+)/.exec(text) ?? [];
  if (kind !== undefined) return `A machine cannot mount the file system ${kind} (${PAGE}).`;
  const [missing] = text
    .split('\n')
    .filter((line) => /No such file|not found|does not exist|not a block/i.test(line))
    .flatMap(disksIn);
  return missing && `A machine has ${missing} only if \`disks\` lists it (${PAGE}).`;
}
