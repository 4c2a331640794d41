import { hash } from 'node:crypto';
import type { Clock } from '../../core/async/clock.ts';
import type { DataFiles } from '../../model/cluster/disk.ts';
import type { ToyNode, ToySettings } from './toy-cluster.ts';

const ELEMENTS = '/data/elements';
const VERSION = '/data/version';

/** The files of a toy node: its elements, with four bytes each, and a file that it never writes. */
export function toyFiles(node: ToyNode, faults: ToySettings['faults'], clock: Clock): DataFiles {
  let damaged: Buffer | undefined;
  let copies = new Map<string, Buffer>();
  const contentsOf = (id: string): Buffer =>
    id === VERSION
      ? Buffer.from('1')
      : ((node.isDamaged ? damaged : undefined) ??
        Buffer.from(Uint32Array.from(node.elements).buffer));
  return {
    list: async () =>
      [ELEMENTS, VERSION].map((path) => ({
        id: path,
        service: 'toyd',
        path,
        bytes: contentsOf(path).length,
        modifiedAt: clock.wallTime(),
        isWritten: path === ELEMENTS,
      })),
    keep: async (ids) => {
      copies = new Map(ids.map((id) => [id, contentsOf(id)]));
    },
    read: async (id, { offsets = [], kept } = {}) => {
      const data = kept ? copies.get(id) : contentsOf(id);
      return (
        data && {
          bytes: data.length,
          usedBytes: data.findLastIndex(Boolean) + 1,
          sha256: hash('sha256', data),
          values: offsets.map((offset) => data.readUInt8(offset)),
        }
      );
    },
    change: async (id, change) => {
      if (faults === 'ignored' || id !== ELEMENTS) return;
      const whole = Buffer.from(('older' in change && copies.get(id)) || contentsOf(id));
      const data = 'bytes' in change ? whole.subarray(0, change.bytes) : whole;
      for (const { offset, bit } of 'flips' in change ? change.flips : [])
        data.writeUInt8(data.readUInt8(offset) ^ (1 << bit), offset);
      const length = Math.floor(data.length / 4);
      node.elements = new Set(Array.from({ length }, (_, at) => data.readUInt32LE(4 * at)));
      [node.isDamaged, damaged] = [true, data];
    },
  };
}
