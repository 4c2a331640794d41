import { basename } from 'node:path';
import type { PlannedDisk } from '../plan.ts';

export const PAGE = 'docs/reference/ansible-machines.md';

const DISK =
  /(?<![\w/])\/dev\/(?:(?:[shv]|xv)d[a-z]{1,2}(?=\d*(?![\w/]))|nvme\d+n\d+|disk\/by-(?:id|path)\/(?!dm-|md-|lvm-)[\w.:+@-]*\w)/g;

/** The disks that a text names, also by one of their partitions. */
export const disksIn = (text: string): readonly string[] =>
  (text.match(DISK) ?? []).map((device) => device.replace(/-part\d+$/, ''));

export interface NamedDisk extends PlannedDisk {
  /** In /dev and in /sys/block. */
  readonly name: string;
}

const LETTERS = [...'abcdefghijklmnopqrstuvwxyz'];

/** A disk that the inventory names by a link gets the first free name from sdb on. */
export function named(disks: readonly PlannedDisk[]): readonly NamedDisk[] {
  const free = ['', ...LETTERS]
    .flatMap((first) => LETTERS.map((last) => `sd${first}${last}`))
    .filter((name) => name !== 'sda' && disks.every(({ device }) => device !== `/dev/${name}`));
  const links = disks.filter(({ device }) => device.startsWith('/dev/disk/'));
  return disks.map((disk) => ({
    ...disk,
    name: free[links.indexOf(disk)] ?? basename(disk.device),
  }));
}

/** The name of a further disk in the disk store and in the cache. No machine can have it. */
export const storedName = (machine: string, { name }: NamedDisk): string => `${machine}+${name}`;
