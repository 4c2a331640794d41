import type { Collection, CollectionOptions } from 'mongodb';
import { memberOf } from '../../core/sequence.ts';
import type { ElementRange } from '../../history/set-reads.ts';
import type { Host } from '../../model/cluster/machine.ts';
import type { DataModel } from '../../model/scenario/system.ts';
import {
  AWAITED_DELAY_MS,
  onceCaughtUp,
  PAGE_ELEMENTS,
  type ReadResult,
  skipDelayed,
} from '../final-read.ts';
import {
  type RegisterCommands,
  registerOperations,
  type SetCommands,
  setOperations,
} from '../operations.ts';
import { firstOf, type Server, serverOn } from '../servers.ts';
import type { Execute } from '../session.ts';
import type { Mongo } from './connection.ts';
import { appliedBy, delayMsOf, type Hello, helloOf } from './status.ts';
import { assertWritable, type MongoCluster, onWriter, prepare, shardsBehind } from './writer.ts';

const ELEMENTS = 'blackstart_elements';
const REGISTERS = 'blackstart_registers';

export function mongodbDataModels(cluster: MongoCluster): Record<'set' | 'register', DataModel> {
  const { members, connector, database, known } = cluster;
  const collection = ({ client }: Mongo, name: string, options?: CollectionOptions): Documents =>
    client.db(database).collection(name, options);
  const read = (mongo: Mongo, range?: ElementRange) =>
    setCommands.read(collection(mongo, ELEMENTS), range);
  const setOf = (machine: string) => known.get(machine)?.setName;
  const greet = async (mongo: Mongo, server: Server): Promise<Server> => {
    const { me } = await assertWritable(mongo);
    return members.nodes.find(({ machine }) => me && known.get(machine)?.me === me) ?? server;
  };
  const onSet = setOperations<Mongo>({
    add: (mongo, element) => setCommands.add(collection(mongo, ELEMENTS), element),
    // On a direct connection, a primary that has stepped down would still answer.
    read: (mongo, range) => assertWritable(mongo).then(() => read(mongo, range)),
  });
  const onRegisters: Execute<Mongo> = (mongo, operation) => {
    // A single server has no such read concern, and needs none.
    const isLinearizable = operation.f === 'read' && known.size > 0;
    const options: CollectionOptions = isLinearizable
      ? { readConcern: { level: 'linearizable' } }
      : {};
    return registerOperations(registerCommands)(collection(mongo, REGISTERS, options), operation);
  };
  let shards: readonly string[] | undefined;
  return {
    register: {
      prepare: async (machines) => void (await prepare(REGISTERS, firstOf(machines), cluster)),
      open: (machines, options) =>
        connector.open(machines, options, { greet, execute: onRegisters }),
    },
    set: {
      notApplicable: { duplicates: 'the _id index rejects a duplicate element' },
      disconnectsAfterLoad: true,
      readsRanges: true,
      prepare: async (machines) => {
        shards = await prepare(ELEMENTS, firstOf(machines), cluster);
      },
      open: (machines, options) => connector.open(machines, options, { greet, execute: onSet }),
      shardOf: (machine) => {
        if (known.get(machine)?.arbiterOnly) return null;
        return shards && (shards.find((one) => one === setOf(machine)) ?? null);
      },
      readAll: async (machine) => {
        const own = await readCaughtUp(machine, cluster, read);
        if (shards === undefined) return own;
        // A document that mongos does not find is lost to clients, even if a shard still stores it.
        const isRouted = await onWriter(machine, cluster, async (mongo) => {
          shards = await shardsBehind(mongo, cluster);
          return memberOf(await read(mongo));
        });
        return own.filter(isRouted);
      },
    },
  };
}

/** The elements of a set, or registers. */
type Documents = Collection<{ _id: number; value?: number }>;

const setCommands: SetCommands<Documents> = {
  add: (elements, _id) => elements.insertOne({ _id }),
  read: (elements, range) =>
    elements
      .find(range ? { _id: { $gte: range[0], $lt: range[1] } } : {}, { batchSize: PAGE_ELEMENTS })
      .sort({ _id: 1 })
      .map(({ _id }) => _id)
      .toArray(),
};

const registerCommands: RegisterCommands<Documents> = {
  read: async (registers, _id) => (await registers.findOne({ _id }))?.value ?? null,
  write: (registers, _id, value) =>
    registers.updateOne({ _id }, { $set: { value } }, { upsert: true }),
  compareAndSet: async (registers, _id, expected, value) => {
    const matches = { $eq: [{ $ifNull: ['$value', null] }, expected] };
    // Write even if the value does not match. Otherwise a deposed primary could report the mismatch without asking a
    // majority.
    const update = [{ $set: { value: { $cond: [matches, value, '$value'] }, attempt: value } }];
    const before = await registers.findOneAndUpdate({ _id }, update, { upsert: true });
    return (before?.value ?? null) === expected;
  },
};

/**
 * Reads a member once it has applied the primary's last write. A write of the same term shows that it has also rolled
 * back what the primary lacks.
 */
export function readCaughtUp<T>(
  machine: Host,
  { members: { nodes }, connector: { use }, known }: MongoCluster,
  read: (mongo: Mongo) => Promise<T>,
): Promise<T> {
  let goal: NonNullable<Hello['lastWrite']>['opTime'] | undefined;
  const lastOfPrimary = async (own: Hello): Promise<typeof goal> => {
    const peers = nodes.filter((one) => known.get(one.machine)?.setName === own.setName);
    const all = await Promise.all(
      peers.map((one) => use(one, machine, helloOf).catch((): Hello => ({}))),
    );
    return all
      .flatMap(({ isWritablePrimary, lastWrite }) => (isWritablePrimary && lastWrite?.opTime) || [])
      .toSorted((one, other) => other.t - one.t)[0];
  };
  const poll = async (mongo: Mongo): Promise<ReadResult<T>> => {
    const hello = await helloOf(mongo);
    const { setName, isWritablePrimary, lastWrite } = hello;
    if (setName === undefined)
      return isWritablePrimary ? { done: await read(mongo) } : { state: 'it is in no replica set' };
    if (hello.secondary && delayMsOf(hello) > AWAITED_DELAY_MS)
      return skipDelayed(delayMsOf(hello));
    const own = lastWrite?.opTime;
    // Keep the same goal within a term. The project's applications may keep writing, so a moving goal might never be
    // reached.
    if (goal?.t !== own?.t) goal = await lastOfPrimary(hello);
    if (own !== undefined && goal === undefined) return { state: `${setName} has no primary` };
    if (!own || own.t !== goal?.t || own.ts.lessThan(goal.ts))
      return { state: 'it lags behind', reached: appliedBy(hello) };
    return { done: await read(mongo) };
  };
  const node = serverOn(nodes, machine);
  return onceCaughtUp(node, () => use(node, machine, poll));
}
