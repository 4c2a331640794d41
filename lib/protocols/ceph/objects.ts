import { z } from 'zod';
import type { Machine } from '../../core/cluster/machine.ts';
import type { DataModel } from '../../core/model/system.ts';
import type { GatewayOperation } from '../gateway/client.ts';
import { requestGateway } from '../gateway/request.ts';
import { timeToReadMs } from '../long-read.ts';
import {
  ask,
  type CephAccess,
  LIST_WITHIN_MS,
  openCephClient,
  type Pool,
  poolOf,
} from './access.ts';
import { type Listing, listingSchema, Receipts } from './receipts.ts';

const doneSchema = z.object({ ok: z.literal(true) });
const versionSchema = z.object({ version: z.int().nullable() });
const valueSchema = z.tuple([z.int()]).rest(z.int());

/**
 * The `objects` data model: named objects in pools, accessed through librados. An object's content
 * is derived from its name and version, and is verified byte by byte on read.
 */
export function cephObjects({ gatewayOf, poolsFor, osdsOn }: CephAccess): DataModel {
  let cluster: readonly Machine[] = [];
  let pools: readonly Pool[] = [];
  let receipts = new Receipts();
  let writes = 0;
  const list = (osds?: readonly number[]): Promise<Listing> =>
    ask(
      gatewayOf(cluster),
      { do: 'list', pools, from_osds: osds },
      listingSchema,
      timeToReadMs(writes, LIST_WITHIN_MS),
    );
  const execute: GatewayOperation = async (connection, { f, value }) => {
    const [name, version = 0] = valueSchema.parse(value);
    const request = { do: f, ...poolOf(pools, name), name: `${name}`, version };
    const send = () => requestGateway(connection, request, doneSchema);
    switch (f) {
      case 'write':
        writes += 1;
        await receipts.write(name, version, send);
        return undefined;
      case 'read':
        return (await requestGateway(connection, request, versionSchema)).version;
      case 'delete':
        await receipts.delete(name, send);
        return undefined;
      default:
        throw new RangeError(`objects: expected write, read or delete, found ${f}`);
    }
  };
  return {
    prepare: async (machines) => {
      [cluster, receipts, writes] = [machines, new Receipts(), 0];
      pools = await poolsFor('objects');
      await list();
    },
    open: (machines, options) => openCephClient(gatewayOf(machines), options, execute),
    readAll: async ({ name }) => receipts.elementsOf(await list(await osdsOn(name))),
  };
}
