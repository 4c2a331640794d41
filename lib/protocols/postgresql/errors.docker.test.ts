import { expect, onTestFinished, test, vi } from 'vitest';
import { protocolProject, startSystem } from '../../cli/testing/protocol-project.ts';
import { monotonicClock } from '../../core/async/clock.ts';
import { within } from '../../core/async/within.ts';
import type { Machine } from '../../model/cluster/machine.ts';
import { type DataModel, ReadSkipped } from '../../model/scenario/system.ts';
import { PAGE_ELEMENTS } from '../final-read.ts';
import { LoginRefused, type Members } from '../members.ts';
import { firstOf, serverOn } from '../servers.ts';
import type { Sql } from '../sql/access.ts';
import { DAMAGED, expectInventory, filled, INTACT } from '../testing/bulk.ts';
import { relayTo } from '../testing/relay.ts';
import { expectRangesRead } from '../testing/set-ranges.ts';
import { postgresqlConnector } from './connection.ts';
import { classify } from './errors.ts';
import type { PostgresqlOptions } from './options.ts';
import { postgresql } from './protocol.ts';
import { streamProber } from './stream-probe.ts';
import { postgresqlSystem } from './system.ts';

const options: PostgresqlOptions = {
  protocol: 'postgresql',
  nodes: ['pg1', 'pg2'],
  password: '$POSTGRES_PASSWORD',
  database: 'shop',
};
const settings = { accounts: 2, total: 20 };
const clientOptions = { clock: monotonicClock, clientIndex: 1, timeoutMs: 30_000, settings };
const PATIENT = { timeout: 30_000 };

const modelOf = (name: string, members: Members, own: Partial<PostgresqlOptions> = {}) =>
  postgresqlSystem(members, { ...options, ...own }).dataModels[name] as Required<DataModel>;

/** Clients bypass the pooler, except with `pooled`. */
async function startCluster() {
  const cwd = await protocolProject('postgresql', { certificateFor: ['pg1'] });
  const { machines, members: pooled } = await startSystem(
    cwd,
    { ...options, through: 'pgbouncer:6432' },
    ['compose.yaml', 'proxies/pgbouncer.yaml'],
  );
  const members = { ...pooled, entries: [] };
  const [primary, standby] = machines as [Machine, Machine];
  const on = <T>(machine: Machine, work: (sql: Sql) => Promise<T>) =>
    postgresqlConnector(members, options).use(serverOn(members.nodes, machine), machine, work);
  const ask = (machine: Machine, text: string) => on(machine, (sql) => sql.query(text));
  return { machines, members, pooled, primary, standby, on, ask };
}

type Cluster = Awaited<ReturnType<typeof startCluster>>;

test('outcomes, final reads and refusals agree with a real cluster', async () => {
  const cluster = await startCluster();
  await refusalsNameTheirRemedy(cluster);
  await initFindsTheUsersDatabase(cluster);
  await hostVariablesAreIgnored(cluster);
  await bulkDataIsReadBack(cluster);
  await lostAnswersAreUnknown(cluster);
  await failuresChangeNothing(cluster);
  await lagIsNoLoss(cluster);
  await delayedStandbyIsProbed(cluster);
});

async function refusalsNameTheirRemedy({ members, pooled, machines, primary }: Cluster) {
  const app = { user: 'app', password: '$APP_PASSWORD' };
  const refusal = async (model: DataModel, hint: string) =>
    expect
      .soft(await model.prepare(machines, settings).catch((error) => error.hint))
      .toContain(hint);
  await refusal(modelOf('set', members, { ...app, database: 'postgres' }), '`database`');
  await refusal(modelOf('bank', pooled, { database: 'statements' }), '`pool_mode`');
  await refusal(modelOf('set', { ...members, entries: members.nodes.slice(1) }), '`through`');

  for (const wrong of [{ password: app.password }, { database: 'absent' }]) {
    const { logIn } = postgresqlConnector(pooled, { ...options, ...wrong });
    for (const server of [...pooled.nodes, ...pooled.entries])
      await expect.soft(logIn(server, primary)).rejects.toBeInstanceOf(LoginRefused);
  }

  const system = postgresqlSystem(members, { ...options, ...app });
  await system.inspect?.(machines);
  expect(system.notes?.()).toEqual([expect.stringContaining('GRANT pg_read_all_stats TO app')]);
  const watchers = machines.map((one) => [one.name, system.watch(one, machines)] as const);
  for (const [, watcher] of watchers) onTestFinished(async () => watcher[Symbol.asyncDispose]());
  const observed = () =>
    Promise.all(watchers.map(async ([name, one]) => [name, await one.observe()] as const));
  await expect
    .poll(async () => system.redundancy(new Map(await observed())), PATIENT)
    .toMatchObject({ full: true, known: false });
}

async function initFindsTheUsersDatabase({ members, primary: inRun }: Cluster) {
  const server = { ...firstOf(members.nodes), service: 'pg1', spoken: 'postgresql' };
  const access = { server, members, inRun, endpoint: members.endpointOf(server, inRun) };
  const placesOf = (user: string, password: string) =>
    postgresql.discovery.places([{ ...access, login: { user, password } }]);
  expect(await placesOf('app', '$APP_PASSWORD')).toEqual([
    [],
    [{ key: 'database', value: 'shop' }],
  ]);
  expect(await placesOf('postgres', '$POSTGRES_PASSWORD')).toEqual([[]]);
}

async function hostVariablesAreIgnored({ members, primary, ask }: Cluster) {
  onTestFinished(() => void vi.unstubAllEnvs());
  vi.stubEnv('PGOPTIONS', '-c synchronous_commit=off');
  vi.stubEnv('PGPASSWORD', members.credential('$POSTGRES_PASSWORD'));
  expect(await ask(primary, 'SHOW synchronous_commit')).toEqual([['on']]);
  const { logIn } = postgresqlConnector(members, {});
  await expect(logIn(firstOf(members.nodes), primary)).rejects.toBeInstanceOf(LoginRefused);
}

async function lostAnswersAreUnknown({ members, machines, primary }: Cluster) {
  const relay = await relayTo(members, primary);
  const bank = modelOf('bank', relay.members);
  await bank.prepare(machines, settings);
  await using client = bank.open(machines, clientOptions);
  for (const [request, type, balances] of [
    [/SET balance/, 'fail', [10, 10]],
    [/COMMIT/, 'info', [7, 13]],
  ] as const) {
    relay.swallowAnswerTo(request);
    expect(await client.invoke({ f: 'transfer', value: [0, 1, 3] })).toMatchObject({
      type,
      machine: 'pg1',
    });
    expect(relay.matches()).toBe(1);
    expect(await bank.readAll(primary)).toEqual(balances);
    // The relay keeps the server's side open, with its locks.
    await postgresqlConnector(members, options).use(firstOf(members.nodes), primary, (sql) =>
      sql.query(
        "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE state = 'idle in transaction'",
      ),
    );
  }
}

async function failuresChangeNothing({ primary, standby, on, ask }: Cluster) {
  const add = (id: number) =>
    `UPDATE blackstart_accounts SET balance = balance + 1 WHERE id = ${id};`;
  const failure = (code: string) =>
    expect.objectContaining({ type: 'fail', error: expect.objectContaining({ code }) });
  expect(await ask(standby, add(0)).catch(classify)).toEqual(failure('25006'));
  await on(primary, (one) =>
    on(primary, async (other) => {
      await one.query(`BEGIN ISOLATION LEVEL SERIALIZABLE; ${add(1)}`);
      await other.query(add(0));
      expect(await one.query(add(0)).catch(classify)).toEqual(failure('40001'));
      await expect(one.query('COMMIT')).rejects.toThrow('answered COMMIT with ROLLBACK');

      await one.query(`BEGIN; ${add(0)}`);
      await other.query(`BEGIN; ${add(1)}`);
      const crossed = [other, one].map((sql, id) => sql.query(`${add(id)} COMMIT`).catch(classify));
      expect(await Promise.all(crossed)).toContainEqual(failure('40P01'));
    }),
  );
  expect(await ask(primary, 'SELECT sum(balance) FROM blackstart_accounts')).toEqual([['23']]);
}

async function bulkDataIsReadBack({ pooled, members, machines, primary, standby, ask }: Cluster) {
  const app = { ...options, user: 'app', password: '$APP_PASSWORD' };
  await expect(
    filled(postgresqlSystem(members, { ...app, database: 'postgres' }).bulk, machines),
  ).rejects.toMatchObject({ hint: expect.stringContaining('GRANT CREATE') });
  const limited = postgresqlSystem(members, app).bulk;
  await limited?.age?.(primary);
  await expect(limited?.trimLog?.(primary)).rejects.toThrow('GRANT pg_checkpoint TO app');

  await ask(standby, 'SELECT pg_wal_replay_pause()');
  const bulk = await filled(postgresqlSystem(pooled, options).bulk, machines);
  const reading = bulk.compare(standby);
  expect(await within(monotonicClock, 500, reading)).toBe('late');
  await ask(standby, 'SELECT pg_wal_replay_resume()');
  expect(await reading).toEqual(INTACT);
  await bulk.age?.(standby);
  await ask(primary, 'DELETE FROM blackstart_preloaded WHERE id = 0');
  await ask(primary, 'UPDATE blackstart_preloaded SET payload = lower(payload) WHERE id = 1');
  expect(await bulk.compare(primary)).toEqual(DAMAGED);

  await ask(primary, 'CREATE TABLE "Orders" AS SELECT generate_series(1, 2) t, now()');
  await expectInventory(
    () => bulk.inventory?.(standby),
    { name: 'shop.public."Orders"', count: 2 },
    () => ask(primary, 'UPDATE "Orders" SET t = 1'),
  );
  await ask(primary, 'DROP TABLE blackstart_preloaded');
  expect((await bulk.compare(standby)).missing).toHaveLength(3_072);
}

async function lagIsNoLoss({ members, machines, primary, standby, ask }: Cluster) {
  const set = modelOf('set', members);
  await set.prepare(machines, {});
  await ask(standby, 'SELECT pg_wal_replay_pause()');
  await using client = set.open(machines, clientOptions);
  expect(await client.invoke({ f: 'add', value: 1 })).toMatchObject({ type: 'ok' });
  await expect(set.readAll(standby)).rejects.toThrow('lags behind');
  await ask(standby, 'SELECT pg_wal_replay_resume()');
  expect(await set.readAll(standby)).toEqual([1]);

  await ask(standby, "ALTER SYSTEM SET recovery_min_apply_delay = '1h'");
  await ask(standby, 'SELECT pg_reload_conf()');
  await expect.poll(() => ask(standby, 'SHOW recovery_min_apply_delay'), PATIENT).toEqual([['1h']]);
  expect(await client.invoke({ f: 'add', value: 2 })).toMatchObject({ type: 'ok' });
  await expect(set.readAll(standby)).rejects.toBeInstanceOf(ReadSkipped);

  await ask(
    primary,
    `INSERT INTO blackstart_elements SELECT generate_series(3, ${PAGE_ELEMENTS + 1})`,
  );
  expect(await set.readAll(primary)).toHaveLength(PAGE_ELEMENTS + 1);
  await expectRangesRead(client);
  await ask(primary, 'DROP TABLE blackstart_elements');
  expect(await set.readAll(primary)).toEqual([]);
}

async function delayedStandbyIsProbed({ members, machines, primary, standby, on, ask }: Cluster) {
  const configure = async (name: string, value: string) => {
    await on(standby, (sql) => sql.query(`ALTER SYSTEM SET ${name} = ?`, [value]));
    await ask(standby, 'SELECT pg_reload_conf()');
    await expect.poll(() => ask(standby, `SHOW ${name}`), PATIENT).toEqual([[value]]);
  };
  const probe = async () => Object.values(await on(standby, streamProber())).join(': ');
  await ask(primary, 'SELECT pg_terminate_backend(pid) FROM pg_stat_replication');
  await configure('primary_conninfo', 'host=pg1 password=wrong');
  expect(await probe()).toMatch(/^no: password authentication failed/);
  await configure('primary_conninfo', 'host=pg2');
  expect(await probe()).toBe('unknown: its source is itself, or another delayed standby');
  // The password is only in the environment of the server.
  await configure('primary_conninfo', 'postgresql://pg1');
  await configure('primary_slot_name', 'late');
  expect(await probe()).toBe('no: replication slot "late" does not exist');
  await ask(primary, "SELECT pg_create_physical_replication_slot('late', true)");
  const slot = () => ask(primary, 'SELECT restart_lsn FROM pg_replication_slots');
  const before = await slot();
  expect(await probe()).toBe('yes');
  expect(await slot()).toEqual(before);

  // Swaps two bytes on the primary, shortly before the end of the standby's WAL.
  const [[end] = []] = await ask(standby, 'SELECT pg_last_wal_receive_lsn() - 20000');
  const [[file, offset] = []] = await ask(
    primary,
    `SELECT * FROM pg_walfile_name_offset('${end}')`,
  );
  const page = Math.floor(Number(offset) / 8_192) * 4_096;
  const swap = `COPY (SELECT WHERE false) TO PROGRAM 'dd if=pg_wal/${file} of=pg_wal/${file} bs=2 count=1 skip=${page} seek=${page} conv=swab,notrunc'`;
  await ask(primary, swap);
  expect(await probe()).toBe('no: its source has other WAL at the same position');
  await ask(primary, swap);

  const app = postgresqlConnector(members, { ...options, user: 'app', password: '$APP_PASSWORD' });
  expect(await app.use(serverOn(members.nodes, standby), standby, streamProber())).toEqual({
    canStream: 'unknown',
    because: '`user` is no superuser',
  });

  await configure('primary_slot_name', '');
  await using watcher = postgresqlSystem(members, options).watch(standby, machines);
  const state = async () => (await watcher.observe()).state;
  await expect.poll(state, PATIENT).toMatchObject({ canStream: 'yes' });
  await ask(primary, 'ALTER SYSTEM SET wal_keep_size = 0');
  await ask(primary, "SELECT pg_reload_conf(), pg_drop_replication_slot('late')");
  await ask(primary, 'SELECT pg_switch_wal(); CHECKPOINT; SELECT pg_switch_wal(); CHECKPOINT');
  await expect.poll(state, PATIENT).toMatchObject({
    canStream: 'no',
    probed: expect.stringContaining('has already been removed'),
  });
}
