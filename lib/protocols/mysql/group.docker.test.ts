import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { initIn } from '../../cli/testing/init-project.ts';
import { protocolProject, runIn, startSystem } from '../../cli/testing/protocol-project.ts';
import { monotonicClock as clock } from '../../core/async/clock.ts';
import { fixtureFolder } from '../../core/package-folder.ts';
import type { Report } from '../../judge/verdict/report.ts';
import { machineNamed } from '../../model/cluster/machine.ts';
import { untilRedundant } from '../../model/scenario/forming.ts';
import type { DataModel } from '../../model/scenario/system.ts';
import { serverOn } from '../servers.ts';
import { DAMAGED, expectInventory, filled, INTACT } from '../testing/bulk.ts';
import { relayTo } from '../testing/relay.ts';
import { expectRangesRead } from '../testing/set-ranges.ts';
import { sqlAccountOf } from './account.ts';
import { mysqlSystem } from './system.ts';

const NODES = ['db1', 'db2', 'db3'];
const MULTI_PRIMARY = { SINGLE_PRIMARY: 'OFF', MULTI_PRIMARY: 'ON' };

const project = (env: Readonly<Record<string, string>> = {}): Promise<string> =>
  protocolProject('mysql', {
    images: ['mysql', 'edge'],
    env: { MYSQL_FILES: fixtureFolder('mysql'), ...env },
    certificateFor: ['router', ...NODES],
  });

const run = async (scenario: string, env?: Readonly<Record<string, string>>) =>
  runIn(await project(env), scenario);

/** The highest value of each measure. NaN if a finding is not known. */
const valuesOf = ({ measurements }: Report): Readonly<Record<string, number>> =>
  Object.fromEntries(
    measurements.map(({ measure, findings }) => {
      const values = findings.map((one) => (one.status === 'known' ? one.value : Number.NaN));
      return [measure.name, Math.max(...values)];
    }),
  );

test('init finds a group, its login with TLS, and the port for writes', async () => {
  const cwd = await project();
  rmSync(join(cwd, 'blackstart.yaml'));
  const { topology, text } = await initIn(cwd);
  expect(topology.systems, text).toMatchObject({
    db: {
      protocol: 'mysql',
      nodes: NODES,
      through: 'router:6446',
      password: '$DB_PASSWORD',
      tls: {},
    },
  });
  expect(text).not.toMatch(/TODO|not-for-the-report/);
});

test('a group elects a new primary, and loses nothing', async () => {
  const { status, output, history } = await run('failover');
  expect(status, output).toBe(0);
  expect(history.events.of('redundancy').at(-1)?.detail).toMatch(/^primary: db[23]$/);
});

test('a member that does not start on boot is down, and what it lacks is not lost', async () => {
  const report = await run('restart', { ...MULTI_PRIMARY, START_ON_BOOT: 'OFF' });
  expect(valuesOf(report), report.output).toMatchObject({
    'nodes-down': 1,
    'lost-writes': 0,
    'bank-errors': 0,
    'two-primaries': 0,
  });
  expect(report.output).toContain('(group_replication_start_on_boot is OFF)');
  expect(report.status, report.output).toBe(1);
});

test('a group stays down after a blackout, and a member that lags has lost nothing', async () => {
  const report = await run('blackout');
  expect(valuesOf(report), report.output).toMatchObject({ 'nodes-down': 3, 'lost-writes': 0 });
  expect(report.output).toContain('an operator must bootstrap');
  expect(report.status, report.output).toBe(1);
});

test('a member that bootstraps at every start causes a split brain, which loses writes', async () => {
  const report = await run('second-group', { BOOTSTRAP: 'ON' });
  expect(valuesOf(report)['lost-writes'], report.output).toBeGreaterThan(0);
  expect(valuesOf(report)['two-primaries']).toBeGreaterThan(0);
  expect(report.status).toBe(1);
});

test('clients and final reads of several primaries report only what is known', async () => {
  const options = { protocol: 'mysql', nodes: NODES, user: '$LOGIN', password: '$LOGIN' } as const;
  const cwd = await project({
    ...MULTI_PRIMARY,
    START_ON_BOOT: 'OFF',
    LOGIN: 'admin',
    LIMITED: 'blackstart',
  });
  const { machines, members } = await startSystem(cwd, options);
  const on = (name: string) => machineNamed(machines, name);
  const ask = (name: string, statement: string) =>
    sqlAccountOf(members, options).use(serverOn(members.nodes, { name }), on(name), (sql) =>
      sql.query(statement),
    );
  const relay = await relayTo(members, on('db1'));
  const formedAs = async (login: string) => {
    const system = mysqlSystem(relay.members, { ...options, user: login, password: login });
    const waiting = { clock, progress: () => undefined, services: [], withinMs: 30_000 };
    await untilRedundant('the group is redundant', machines, system, waiting);
    return { ...system, ...(system.dataModels as Record<'set' | 'list-append', DataModel>) };
  };
  const { set, 'list-append': lists } = await formedAs('$LOGIN');
  const limited = await formedAs('$LIMITED');
  expect(String(limited.notes?.())).toContain('GRANT SELECT ON performance_schema.*');

  await ask('db1', 'SET GLOBAL max_allowed_packet = 262144');
  const bulk = await filled(limited.bulk, machines);
  await ask('db1', 'SET GLOBAL max_allowed_packet = DEFAULT');
  expect(await bulk.compare(on('db2'))).toEqual(INTACT);
  await bulk.age?.(on('db2'));
  await ask('db1', 'DELETE FROM blackstart.preloaded WHERE id = 0');
  await ask('db1', 'UPDATE blackstart.preloaded SET payload = LOWER(payload) WHERE id = 1');
  expect(await bulk.compare(on('db3'))).toEqual(DAMAGED);
  await ask('db1', 'CREATE TABLE blackstart.accounts (id INT PRIMARY KEY, `the name` TEXT)');
  await ask('db1', 'INSERT INTO blackstart.accounts VALUES (1, NULL)');
  await expectInventory(
    () => bulk.inventory?.(on('db2')),
    { name: 'blackstart.accounts', count: 1 },
    () => ask('db1', "UPDATE blackstart.accounts SET `the name` = ''"),
  );

  await expect(lists.prepare(machines, {})).rejects.toMatchObject({
    message: expect.stringContaining('SERIALIZABLE'),
    hint: expect.stringContaining('isolation: read-committed'),
  });

  // A commit whose answer is lost is unknown, and is sent once.
  await set.prepare(machines, {});
  const how = {
    clock,
    clientIndex: 0,
    timeoutMs: 20_000,
    settings: { isolation: 'read-committed' },
  };
  await using adder = set.open(machines, how);
  relay.swallowAnswerTo(/INSERT/);
  expect(await adder.invoke({ f: 'add', value: 1 })).toMatchObject({ type: 'info' });
  expect(relay.matches()).toBe(1);
  expect(await limited.set.readAll?.(on('db3'))).toEqual([1]);
  await expectRangesRead(adder);
  await ask('db1', 'DELETE FROM blackstart.elements WHERE element > 1');

  // A conflict is retried or fails, and nothing is applied twice.
  await using first = lists.open(machines, how);
  await using second = lists.open(machines, { ...how, clientIndex: 1 });
  const outcomes = await Promise.all(
    Array.from({ length: 60 }, (_, element) =>
      (element % 2 === 0 ? first : second).invoke({ f: 'txn', value: [['append', 0, element]] }),
    ),
  );
  expect(outcomes.filter(({ type }) => type === 'info')).toEqual([]);
  await set.readAll?.(on('db1'));
  const list = String(await ask('db1', 'SELECT v FROM blackstart.lists WHERE k = 0')).split(',');
  expect(list.map(Number).toSorted((one, other) => one - other)).toEqual(
    outcomes.flatMap(({ type }, element) => (type === 'ok' ? element : [])),
  );

  // After a crash, MySQL cuts its last relay log at a repeated XID. Two primaries can use the same one.
  await set.readAll?.(on('db3'));
  await ask('db3', "FLUSH LOCAL RELAY LOGS FOR CHANNEL 'group_replication_applier'");

  // With no group left, a member first applies what it has received.
  await sqlAccountOf(members, options).use(
    serverOn(members.nodes, on('db3')),
    on('db3'),
    async (sql) => {
      await sql.query('LOCK TABLES blackstart.elements READ');
      await ask('db1', 'INSERT INTO blackstart.elements VALUES (2)');
      const waiting =
        "SELECT 1 FROM information_schema.processlist WHERE state LIKE '%metadata lock'";
      await expect.poll(() => ask('db3', waiting), { timeout: 20_000 }).toHaveLength(1);
      await Promise.all(machines.flatMap(({ services }) => services.map((one) => one.kill())));
    },
  );
  await Promise.all(machines.flatMap(({ services }) => services.map((one) => one.start())));
  const elements = (name: string) => ask(name, 'SELECT element FROM blackstart.elements');
  await expect.poll(() => Promise.all(NODES.map(elements)), { timeout: 90_000 }).toHaveLength(3);
  expect(await elements('db3')).toEqual([[1]]);
  expect(await set.readAll?.(on('db3'))).toEqual([1, 2]);

  // A member with fewer transactions is still read if one of them is its own.
  for (const element of [3, 4])
    await ask('db1', `INSERT INTO blackstart.elements VALUES (${element})`);
  await ask('db3', 'INSERT INTO blackstart.elements VALUES (5)');
  expect(await set.readAll?.(on('db3'))).toEqual([1, 2, 5]);
});
