import { type BulkData, MIB } from '../../../core/cluster/bulk-data.ts';
import type { Machine } from '../../../core/cluster/machine.ts';
import { messageOf } from '../../../core/errors/errors.ts';
import type { DataTally } from '../../../core/history/format/data-events.ts';
import type { EventOf } from '../../../core/history/history.ts';
import { ReadSkipped } from '../../../core/model/system.ts';
import { withoutSecrets } from '../../../core/text/secrets.ts';
import { readRecords } from './read-records.ts';
import { type NodeData, tallyDump, tallyRecords } from './tally.ts';
import type { Batch } from './write-records.ts';

/** What a system must have. It does not refer to a cluster, so it can be checked on another with the same disks. */
export interface Contents {
  readonly batches: Batch[];
  /** How many of them were written before the load. */
  oldBatches: number;
  /** Set if a setup step has restored a dump: what the nodes had in the first pass. */
  dump?: readonly NodeData[];
}

type Check = EventOf<'data-check'>;

interface CheckOptions extends Pick<Check, 'pass'> {
  readonly bulk: BulkData;
  readonly machines: readonly Machine[];
  /** Whether a step changes the records on purpose. The nodes must then only agree. */
  readonly isEdited?: boolean;
  readonly isCache?: boolean | undefined;
  readonly signal?: AbortSignal | undefined;
  /** Gets the error of a node's read, and a way to repeat that. It ends the check if it rejects. */
  readonly onError?: (
    error: unknown,
    again: () => Promise<unknown>,
    machine: string,
  ) => Promise<void>;
}

/** Reads these nodes in turn, and compares them with the contents. The first pass also makes their data old. */
export async function checkData(
  contents: Contents,
  options: CheckOptions,
): Promise<Pick<Check, 'nodes' | 'tallies'>> {
  const { bulk, machines, pass, isCache, signal } = options;
  const nodes: Check['nodes'] = [];
  const read: NodeData[] = [];
  const shards = new Set<string | undefined>();
  let mayEvict: string | undefined;
  for (const machine of machines.filter(({ name }) => bulk.shardOf?.(name) !== null)) {
    let data: Omit<NodeData, 'shard'> | undefined;
    let problem = {};
    try {
      const found = await readNode(machine, contents, options);
      if (pass !== 'first' && !isCache) mayEvict ??= await bulk.mayEvict?.(machine);
      data = found;
      if (pass === 'first') await bulk.age?.(machine);
    } catch (error) {
      signal?.throwIfAborted();
      await options.onError?.(error, () => readNode(machine, contents, options), machine.name);
      const { text } = withoutSecrets(messageOf(error));
      problem = error instanceof ReadSkipped ? { skipped: text } : { error: text };
    }
    // The read may have shown that the node has moved.
    const shard = bulk.shardOf?.(machine.name);
    if (shard === null) continue;
    shards.add(shard);
    nodes.push({ machine: machine.name, ...problem });
    if (data !== undefined) read.push({ ...data, shard });
  }
  if (pass === 'first' && contents.dump) contents.dump = read;
  const isWhole = read.length > 0 && new Set(read.map(({ shard }) => shard)).size === shards.size;
  const tallies = talliesOf(contents, { ...options, read, isWhole });
  return { nodes, tallies: tallies.map((tally) => unlessEvicted(tally, mayEvict)) };
}

function unlessEvicted(tally: DataTally, mayEvict: string | undefined): DataTally {
  if (mayEvict === undefined || tally.lost === 0) return tally;
  const unknown = `${tally.details.join(', ')}, but ${mayEvict}`;
  return { ...tally, lost: 0, windowMs: 0, details: [], unknown };
}

async function readNode(
  machine: Machine,
  { batches, dump }: Contents,
  { bulk, pass, signal }: CheckOptions,
): Promise<Omit<NodeData, 'shard'>> {
  const count = (batches.length * MIB) / bulk.recordBytes;
  const asItIs = pass === 'before-rebuild';
  const states = await readRecords(bulk, machine, { count, signal, ...(asItIs && { asItIs }) });
  const collections = (dump && (await bulk.inventory?.(machine))) ?? [];
  return { machine: machine.name, states, collections };
}

interface Reads extends CheckOptions {
  readonly read: readonly NodeData[];
  /** Whether a node of every shard was read. */
  readonly isWhole: boolean;
}

const EDITED: Partial<DataTally> = {
  lost: 0,
  windowMs: 0,
  details: [],
  unchecked: 'a step changes them, and all nodes have kept the same ones',
};

const agree = ([first, ...others]: readonly NodeData[]): boolean =>
  first !== undefined && others.every(({ states }) => Buffer.compare(states, first.states) === 0);

function talliesOf(
  { batches, oldBatches, dump }: Contents,
  { bulk, read, isWhole, isCache, isEdited }: Reads,
): DataTally[] {
  const limits = {
    ...(!isWhole && { unknown: `no node${read.length > 0 ? ' of one shard' : ''} was read` }),
    ...(isCache && { unchecked: 'it is a cache' }),
  };
  const countsMissing = isWhole && !isCache;
  const ofRecords = (of: DataTally['of'], own: readonly Batch[]): DataTally => ({
    of,
    ...tallyRecords(read, { batches: own, perBatch: MIB / bulk.recordBytes, countsMissing }),
    ...limits,
    ...(isEdited && agree(read) && EDITED),
  });
  const tallies = [
    ofRecords('preload', batches.slice(0, oldBatches)),
    ofRecords('write', [...batches].fill({}, 0, oldBatches)),
  ].filter(({ records }) => records > 0);
  if (dump === undefined) return tallies;
  const ofDump =
    bulk.inventory === undefined
      ? { records: 0, lost: 0, details: [], unchecked: 'its protocol cannot list the data' }
      : { ...tallyDump(countsMissing ? read : dump, dump), ...limits };
  return [...tallies, { of: 'dump', ...ofDump }];
}
