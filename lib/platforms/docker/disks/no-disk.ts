import { HarnessError } from '../../../core/errors/errors.ts';
import type { PoweredDisk } from './disk.ts';

/** A placeholder for the disk of a machine whose run has no disk fault. Disk operations throw. */
export function noDisk(machine: string): PoweredDisk {
  const refuse = (): never => {
    throw new HarnessError('CAPABILITY', `${machine} was built without a disk of its own`, {
      hint: "A fault that uses disks must list 'disks' in its `needs`.",
    });
  };
  return {
    volumes: [],
    turn: refuse,
    fill: refuse,
    drain: refuse,
    failFileSystem: refuse,
    tryWrite: refuse,
    tryWrites: refuse,
    tryRead: refuse,
    snapshot: refuse,
    cut: refuse,
    mount: refuse,
    erase: refuse,
    wasWritten: async () => true,
    takeLayers: async () => false,
    sync: async () => undefined,
  };
}
