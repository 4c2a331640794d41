import { expect, test } from 'vitest';
import { protocolProject, startSystem } from '../../cli/testing/protocol-project.ts';
import { monotonicClock as clock } from '../../core/async/clock.ts';
import { within } from '../../core/async/within.ts';
import { machineNamed } from '../../model/cluster/machine.ts';
import { LoginRefused } from '../members.ts';
import { firstOf, serverOn } from '../servers.ts';
import { DAMAGED, expectInventory, filled, INTACT } from '../testing/bulk.ts';
import { relayTo } from '../testing/relay.ts';
import { expectRangesRead } from '../testing/set-ranges.ts';
import type { MongodbOptions } from './options.ts';
import { mongodb } from './protocol.ts';
import { mongoConnector, mongodbSystem } from './system.ts';

const options: MongodbOptions = {
  protocol: 'mongodb',
  nodes: ['one', 'two', 'arbiter'],
  user: 'admin',
  password: '$MONGO_INITDB_ROOT_PASSWORD',
};

test('a lost answer, a lagging member, missing rights and a refused workload give no wrong result', async () => {
  const cwd = await protocolProject('mongodb', { images: ['mongodb'] });
  const { machines, members } = await startSystem(cwd, options);
  const [one, two] = [machineNamed(machines, 'one'), machineNamed(machines, 'two')];
  const relay = await relayTo(members, one);
  const admin = (machine: typeof one, command: object) =>
    mongoConnector(members, options).use(serverOn(members.nodes, machine), machine, (mongo) =>
      mongo.admin(command),
    );
  const polled = async (changes: Partial<MongodbOptions>) => {
    const system = mongodbSystem(relay.members, { ...options, ...changes });
    const roles: Record<string, string> = {};
    for (const machine of machines) {
      await using watcher = system.watch(machine, machines);
      const poll = async () => {
        const { reachable, role } = await watcher.observe();
        roles[machine.name] = role;
        return reachable;
      };
      await expect.poll(poll, { timeout: 20_000 }).toBe(true);
    }
    const { set } = system.dataModels;
    if (set?.readAll === undefined) throw new RangeError('expected a set with a final read');
    return { ...system, ...set, readAll: set.readAll, roles };
  };

  const usual = await polled({});
  expect(usual.roles).toEqual({ one: 'primary', two: 'replica', arbiter: 'none' });
  await usual.prepare(machines, {});
  await using client = usual.open(machines, {
    clock,
    clientIndex: 1,
    timeoutMs: 10_000,
    settings: {},
  });
  relay.swallowAnswerTo(/insert/);
  expect(await client.invoke({ f: 'add', value: 1 })).toMatchObject({ type: 'info' });
  expect(await usual.readAll(two)).toEqual([1]);
  expect(relay.matches()).toBe(1);

  // A locked member applies nothing.
  await admin(two, { fsync: 1, lock: true });
  expect(await client.invoke({ f: 'add', value: 2 })).toEqual({ type: 'ok', machine: 'one' });
  const reading = usual.readAll(two);
  expect(await within(clock, 2_000, reading)).toBe('late');
  await admin(two, { fsyncUnlock: 1 });
  expect(await reading).toEqual([1, 2]);

  const naming = (option: string) => ({
    name: 'UsageError',
    hint: expect.stringContaining(`\`${option}\``),
  });
  const tooMany = await polled({ w: 3 });
  await expect(tooMany.prepare(machines, {})).rejects.toMatchObject(naming('w'));
  const badName = await polled({ database: 'a.b', authSource: 'admin' });
  await expect(badName.prepare(machines, {})).rejects.toMatchObject(naming('database'));
  // The server reports an error, and keeps the write.
  await using refused = tooMany.open(machines, {
    clock,
    clientIndex: 0,
    timeoutMs: 10_000,
    settings: {},
  });
  expect(await refused.invoke({ f: 'add', value: 3 })).toMatchObject({ type: 'info' });
  expect(await usual.readAll(one)).toEqual([1, 2, 3]);

  const login = { user: 'shop', password: '$MONGO_INITDB_ROOT_PASSWORD' };
  const server = { ...firstOf(members.nodes), service: 'one', spoken: 'mongodb' };
  await expect(mongoConnector(members, login).logIn(server, one)).rejects.toThrow(LoginRefused);
  const roles = [{ role: 'readWrite', db: 'orders' }];
  await admin(one, { createUser: 'shop', pwd: members.credential(login.password), roles });
  const limited = await polled(login);
  expect(limited.roles).toMatchObject({ one: 'unknown', two: 'unknown' });
  expect(limited.notes?.()).toEqual([expect.stringContaining('clusterMonitor')]);
  await expect(limited.prepare(machines, {})).rejects.toMatchObject(naming('database'));
  const access = { server, login, members, inRun: one, endpoint: members.endpointOf(server, one) };
  const [, place = []] = await mongodb.discovery.places([access]);
  const placed = await polled({
    ...login,
    ...Object.fromEntries(place.map(({ key, value }) => [key, value])),
  });
  await placed.prepare(machines, {});
  expect(await placed.readAll(two)).toEqual([]);
  await using reader = placed.open(machines, {
    clock,
    clientIndex: 0,
    timeoutMs: 10_000,
    settings: {},
  });
  await expectRangesRead(reader);

  const bulk = await filled(placed.bulk, machines);
  expect(await bulk.compare(two)).toEqual(INTACT);
  expect(bulk.shardOf?.('arbiter')).toBeNull();
  await expect(bulk.trimLog?.(two)).rejects.toThrow('hostManager');
  await usual.bulk?.trimLog?.(two);
  await mongoConnector(members, options).use(server, one, async ({ client: direct }) => {
    const named = (name: string) => direct.db('orders').collection<{ _id: number }>(name);
    await named('blackstart_preloaded').deleteOne({ _id: 0 });
    await named('blackstart_preloaded').updateOne({ _id: 1 }, { $set: { payload: 1 } });
    expect(await bulk.compare(two)).toEqual(DAMAGED);
    await named('open').insertOne({ _id: 1 });
    await expectInventory(
      () => bulk.inventory?.(two),
      { name: 'orders.open', count: 1 },
      () => named('open').updateOne({}, { $set: { paid: true } }),
    );
  });
}, 600_000);
