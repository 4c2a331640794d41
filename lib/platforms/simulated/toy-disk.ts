import {
  type DiskBehaviour,
  type DiskProbeResult,
  type MachineDisk,
  NO_ANSWER,
  workingDisk,
} from '../../core/cluster/disk.ts';

const WRITE_MS = 0.5;

/** A simulated disk with fault settings. `remount` simulates a reboot. */
export interface ToyDisk extends MachineDisk {
  remount(): void;
}

export function toyDisk(faults: 'done' | 'ignored'): ToyDisk {
  let dials: DiskBehaviour = workingDisk;
  let hasData = true;
  let full = false;
  let readOnly = false;
  const trial = (outcome: string, kib: number, requests = 1): DiskProbeResult => {
    const rateMs = dials.kibPerSecond === undefined ? 0 : (kib / dials.kibPerSecond) * 1_000;
    return { outcome, tookMs: requests * (WRITE_MS + dials.delayMs) + rateMs };
  };
  const fails = (what: 'read' | 'write') => dials.error === 'all' || dials.error === what;
  const tryWrites = async ({ kib, writes }: { readonly kib: number; readonly writes: number }) => {
    if (readOnly) return trial('EROFS', kib, writes);
    if (fails('write')) return trial('EIO', kib, writes);
    return trial(full ? 'ENOSPC' : 'ok', kib, writes);
  };
  return {
    data: {
      volumes: ['data'],
      exists: async () => hasData,
      erase: async () => {
        if (faults === 'done') hasData = false;
      },
      moveTo: async () => undefined,
    },
    sync: async () => undefined,
    turn: async (wanted) => {
      if (faults === 'done') dials = wanted;
    },
    fill: async () => {
      full = faults === 'done';
    },
    drain: async () => {
      full = false;
    },
    failFileSystem: async () => {
      readOnly = faults === 'done';
    },
    tryWrite: ({ kib = 4 } = {}) => tryWrites({ kib, writes: 1 }),
    tryWrites,
    tryRead: async ({ withinMs } = { withinMs: Number.POSITIVE_INFINITY }) =>
      dials.delayMs > withinMs
        ? { outcome: NO_ANSWER, tookMs: withinMs }
        : trial(fails('read') ? 'EIO' : 'ok', 4),
    remount: () => {
      readOnly = false;
    },
  };
}
