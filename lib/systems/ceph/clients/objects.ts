import { z } from 'zod';
import type { Machine } from '../../../core/cluster/machine.ts';
import type { Json } from '../../../core/history/format/values.ts';
import type { DataModel, Operation } from '../../../core/model/system.ts';
import type { JsonConnection } from '../../../protocols/gateway/json-lines.ts';
import { requestGateway } from '../../../protocols/gateway/request.ts';
import { timeToReadMs } from '../../../protocols/long-read.ts';
import { CLIENT_MACHINE, osdOf, POOL } from '../constants.ts';
import { clientMachine, openCephClient, requestOnce } from './gateway.ts';

/** Listing waits until the placement groups have changed their primary, then reads every object. */
const LIST_WITHIN_MS = 30_000;

const doneSchema = z.object({ ok: z.literal(true) });
const versionSchema = z.object({ version: z.int().nullable() });
const listSchema = z.object({ objects: z.array(z.tuple([z.string(), z.int().nullable()])) });
const nameSchema = z.union([z.string(), z.int()]);

/**
 * The `objects` data model: named objects in a pool, accessed through librados. An object's content
 * is derived from its name and version, and is verified byte by byte on read.
 */
export function cephObjects(): DataModel {
  let gateway: Machine | undefined;
  let writes = 0;
  return {
    prepare: async (machines) => {
      gateway = clientMachine(machines);
      writes = 0;
      await listObjects(gateway, gateway, LIST_WITHIN_MS);
    },
    open: (machines, options) =>
      openCephClient(machines, options, (conversation, operation) => {
        if (operation.f === 'write') writes += 1;
        return execute(conversation, operation);
      }),
    readAll: (machine) => {
      if (gateway === undefined) throw new RangeError('readAll was called before prepare');
      return listObjects(gateway, machine, timeToReadMs(writes, LIST_WITHIN_MS));
    },
  };
}

/** Reads the copies on the machine's own OSD. On the client machine, reads as a client would. */
async function listObjects(
  gateway: Machine,
  { name }: Machine,
  withinMs: number,
): Promise<readonly Json[]> {
  const source = name === CLIENT_MACHINE ? {} : { from_osd: osdOf(name) };
  const list = { do: 'list', pool: POOL, ...source };
  const { objects } = await requestOnce(gateway, list, listSchema, withinMs);
  return objects.map(([written, version]) => [nameSchema.parse(JSON.parse(written)), version]);
}

/** Runs an operation. Returns the version for a read, and undefined otherwise. */
async function execute(
  conversation: JsonConnection,
  { f, value }: Operation,
): Promise<number | null | undefined> {
  const [name, version] = z.tuple([nameSchema]).rest(z.int()).parse(value);
  const question = { do: f, pool: POOL, name: JSON.stringify(name) };
  switch (f) {
    case 'write':
      await requestGateway(conversation, { ...question, version }, doneSchema);
      return undefined;
    case 'read':
      return (await requestGateway(conversation, question, versionSchema)).version;
    case 'delete':
      await requestGateway(conversation, question, doneSchema);
      return undefined;
    default:
      throw new RangeError(`objects: expected write, read or delete, found ${f}`);
  }
}
