import { z } from 'zod';
import { type BulkData, MIB } from '../../../core/cluster/bulk-data.ts';
import type { Machine } from '../../../core/cluster/machine.ts';
import { readEach } from '../../../protocols/bulk/pages.ts';
import { bulkOver, onlyOn } from '../../../protocols/bulk/store.ts';
import { connectJsonLines, type JsonConnection } from '../../../protocols/gateway/json-lines.ts';
import { requestGateway } from '../../../protocols/gateway/request.ts';
import { CONNECT_WITHIN_MS } from '../../../protocols/members.ts';
import { GATEWAY_PORT, osdOf, POOL } from '../constants.ts';
import { clientMachine, requestOnce } from './gateway.ts';

const PUBLISHED_WITHIN_MS = 30_000;

const weightsSchema = z.record(z.string(), z.number());

/** Objects in a namespace of the pool that no workload reads. */
export function cephBulk(hosts: readonly string[], osdsPerHost: number): BulkData {
  let cluster: readonly Machine[] = [];
  const connect = (): Promise<JsonConnection> =>
    connectJsonLines(clientMachine(cluster), GATEWAY_PORT, CONNECT_WITHIN_MS);
  const setAffinities = (weights: object): Promise<object> =>
    requestOnce(
      clientMachine(cluster),
      { do: 'set_affinities', weights },
      weightsSchema,
      PUBLISHED_WITHIN_MS,
    );
  const bulk = bulkOver<JsonConnection>({
    recordBytes: MIB,
    writers: (machines) => {
      cluster = machines;
      return [connect];
    },
    write: (gateway, records) =>
      requestGateway(gateway, { do: 'write_records', pool: POOL, records }, z.null()),
    reader: connect,
    read: (gateway, range) =>
      readEach(range, (id) =>
        requestGateway(gateway, { do: 'read_record', pool: POOL, id }, z.string().nullable()),
      ),
  });
  return {
    ...bulk,
    cost: { disk: 1.5, memory: 1 },
    shardOf: onlyOn((machine) => hosts.includes(machine)),
    // Only a primary OSD answers, so those of the machine are the primaries during its read.
    async *read(machine, options) {
      const own = Array.from({ length: osdsPerHost }, (_, index) => [
        osdOf(machine.name) + 10 * index,
        1,
      ]);
      const before = await setAffinities(Object.fromEntries(own));
      try {
        yield* bulk.read(machine, options);
      } finally {
        await setAffinities(before);
      }
    },
  };
}
