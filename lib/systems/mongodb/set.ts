import { randomUUID } from 'node:crypto';
import type { Collection, MongoClient, W } from 'mongodb';
import { monotonicClock } from '../../core/async/clock.ts';
import { eventually } from '../../core/async/eventually.ts';
import type { Machine } from '../../core/cluster/machine.ts';
import { messageOf } from '../../core/errors/errors.ts';
import type { Client, DataModel, WorkloadClientOptions } from '../../core/model/system.ts';
import { openFailoverClient, type Session } from '../../protocols/failover-client.ts';
import { adminCommand, clientFor, endpointOf, onServer } from './connect.ts';
import { ARBITER, DATABASE, ROUTER } from './names.ts';

const ELEMENTS = 'elements';
const READ_WITHIN_MS = 30_000;

const elementsOf = (client: MongoClient): Collection<{ _id: number }> =>
  client.db(DATABASE).collection(ELEMENTS);

const findAll = async (client: MongoClient): Promise<number[]> =>
  (await elementsOf(client).find().sort({ _id: 1 }).toArray()).map(({ _id }) => _id);

/** The `set` data model: a collection, in which each add inserts one document with the write concern `w`. */
export function mongodbSet(w: W, isSharded: boolean): DataModel {
  // Each shard has only a part of the elements, and an arbiter has none.
  const keeps = (machine: string): boolean =>
    isSharded ? machine === ROUTER : machine !== ARBITER;
  const entriesOf = (machines: readonly Machine[]) => machines.filter(({ name }) => keeps(name));
  return {
    notApplicable: { duplicates: 'the _id index rejects a duplicate element' },
    keeps,
    prepare: async (machines) => {
      const [router] = entriesOf(machines);
      if (!isSharded || router === undefined) return;
      const key = { _id: 'hashed' };
      await adminCommand(router, { shardCollection: `${DATABASE}.${ELEMENTS}`, key });
    },
    open: (machines, options) => openClient(entriesOf(machines), options, w),
    readAll: (machine) =>
      onServer(machine, async (client) => {
        if (!isSharded) await untilCaughtUp(client);
        return findAll(client);
      }),
    disconnectsAfterLoad: true,
  };
}

/** The driver finds the primary and retries a write once, so each client keeps one for the whole run. */
function openClient(
  entries: readonly Machine[],
  { clock, timeoutMs }: WorkloadClientOptions,
  w: W,
): Client {
  const opening = clientFor(entries, {
    w,
    serverSelectionTimeoutMS: timeoutMs,
    waitQueueTimeoutMS: timeoutMs,
    connectTimeoutMS: timeoutMs,
    socketTimeoutMS: timeoutMs,
    maxPoolSize: 1,
    monitorCommands: true,
  });
  const session = opening.then((client) => sessionOn(client, entries));
  const { invoke, [Symbol.asyncDispose]: close } = openFailoverClient({
    clock,
    timeoutMs,
    machines: [session],
    backOffMs: 0,
    connect: (only) => only,
  });
  return {
    invoke,
    [Symbol.asyncDispose]: async () => {
      await close();
      await (await opening).close();
    },
  };
}

/** Any error may follow a first attempt that took effect, so none is definite. */
function sessionOn(client: MongoClient, entries: readonly Machine[]): Session {
  let machine = '';
  client.on('commandSucceeded', ({ address }) => {
    machine = entries.find((entry) => endpointOf(entry) === address)?.name ?? address;
  });
  return {
    broken: false,
    destroy: () => undefined,
    execute: async ({ f, value }) => {
      try {
        if (f === 'read') return { type: 'ok', value: await findAll(client), machine };
        await elementsOf(client).insertOne({ _id: Number(value) });
        return { type: 'ok', machine };
      } catch (error) {
        const { codeName, name } = Object(error);
        return {
          type: 'info',
          error: { code: String(codeName ?? name), message: messageOf(error) },
        };
      }
    },
  };
}

/** Writes a marker on the primary, and waits until this member has it. */
async function untilCaughtUp(member: MongoClient): Promise<void> {
  const markersOf = (client: MongoClient) =>
    client.db(DATABASE).collection<{ _id: string }>('markers');
  const marker = { _id: randomUUID() };
  const patience = { clock: monotonicClock, withinMs: READ_WITHIN_MS };
  const write = async () => {
    const { primary } = await member.db('admin').command({ hello: 1 });
    if (primary === undefined) return { state: 'no primary' };
    const host = { name: primary, address: String(primary).replace(/:\d+$/, '') };
    await onServer(host, (client) => markersOf(client).replaceOne(marker, {}, { upsert: true }));
    return { done: true };
  };
  await eventually('the primary accepts a write', write, patience);
  const read = async () =>
    (await markersOf(member).findOne(marker)) === null ? { state: 'it lags' } : { done: true };
  await eventually('the member has caught up', read, patience);
}
