import { z } from 'zod';
import type { Machine } from '../../../core/cluster/machine.ts';
import type { Json } from '../../../core/history/format/values.ts';
import type { DataModel, Operation, WorkloadSettings } from '../../../core/model/system.ts';
import type { JsonConnection } from '../../../protocols/gateway/json-lines.ts';
import { requestGateway } from '../../../protocols/gateway/request.ts';
import { timeToReadMs } from '../../../protocols/long-read.ts';
import { CLIENT_MACHINE, IMAGE, osdOf, POOL } from '../constants.ts';
import { clientMachine, openCephClient, requestOnce } from './gateway.ts';

const CREATE_WITHIN_MS = 10_000;
/** Listing waits until the placement groups have changed their primary, then reads every block. */
const LIST_WITHIN_MS = 30_000;
const MIB = 1_048_576;
const BLOCK_BYTES = 4_096;

const disk = { pool: POOL, image: IMAGE } as const;
const doneSchema = z.object({ ok: z.literal(true) });
const versionSchema = z.object({ version: z.int().nullable() });
const listSchema = z.object({ blocks: z.array(z.tuple([z.int(), z.int()])) });
const layoutSchema = z.object({ blocks: z.int().positive(), imageMiB: z.int().positive() });

/**
 * The `block` data model: numbered blocks of one RBD image, accessed through librbd. A block's
 * content is derived from its number and version, and is verified byte by byte on read. All clients
 * share the gateway's image handle, as the requests of a virtual machine share its disk.
 *
 * `write` is acknowledged after a flush. `write-unflushed` is acknowledged when librbd has accepted
 * it, so the data may exist only in its cache.
 */
export function cephBlocks(): DataModel {
  let prepared: { readonly gateway: Machine; readonly places: readonly number[] } | undefined;
  return {
    prepare: async (machines, settings) => {
      const gateway = clientMachine(machines);
      const bytes = layoutSchema.parse(settings).imageMiB * MIB;
      await requestOnce(
        gateway,
        { do: 'create_image', ...disk, bytes },
        doneSchema,
        CREATE_WITHIN_MS,
      );
      prepared = { gateway, places: offsetsOf(settings) };
    },
    open: (machines, options) => {
      const places = offsetsOf(options.settings);
      return openCephClient(machines, options, (conversation, operation) =>
        execute(conversation, places, operation),
      );
    },
    readAll: (machine) => {
      if (prepared === undefined) throw new RangeError('readAll was called before prepare');
      return listBlocks(prepared.gateway, prepared.places, machine);
    },
  };
}

/** The offset of each block. Blocks are spread evenly over the image. */
function offsetsOf(settings: WorkloadSettings): readonly number[] {
  const { blocks, imageMiB } = layoutSchema.parse(settings);
  const apart = Math.floor((imageMiB * MIB) / BLOCK_BYTES / blocks) * BLOCK_BYTES;
  return Array.from({ length: blocks }, (_, block) => block * apart);
}

/**
 * Reads the copies on the machine's own OSD. On the client machine, reads as a second client would.
 */
async function listBlocks(
  gateway: Machine,
  places: readonly number[],
  { name }: Machine,
): Promise<readonly Json[]> {
  const source = name === CLIENT_MACHINE ? {} : { from_osd: osdOf(name) };
  const list = { do: 'list_blocks', ...disk, places, ...source };
  return (await requestOnce(gateway, list, listSchema, timeToReadMs(places.length, LIST_WITHIN_MS)))
    .blocks;
}

/** Runs an operation. Returns the version for a read, and undefined for a write. */
async function execute(
  conversation: JsonConnection,
  places: readonly number[],
  { f, value }: Operation,
): Promise<number | null | undefined> {
  const [block, version] = z.tuple([z.int()]).rest(z.int()).parse(value);
  const where = { ...disk, block, place: places[block] };
  switch (f) {
    case 'write':
    case 'write-unflushed': {
      const write = { do: 'write_block', ...where, version, flush: f === 'write' };
      await requestGateway(conversation, write, doneSchema);
      return undefined;
    }
    case 'read':
      return (await requestGateway(conversation, { do: 'read_block', ...where }, versionSchema))
        .version;
    default:
      throw new RangeError(`block: expected write, write-unflushed or read, found ${f}`);
  }
}
