import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { differences } from '../../../suites/support/outcome.ts';
import { initIn, shortenBlackout } from '../../cli/testing/init-project.ts';
import {
  protocolProject,
  runIn,
  type StartedSystem,
  startSystem,
} from '../../cli/testing/protocol-project.ts';
import { monotonicClock } from '../../core/async/clock.ts';
import { machineNamed } from '../../model/cluster/machine.ts';
import { PAGE_ELEMENTS } from '../final-read.ts';
import { LoginRefused } from '../members.ts';
import { firstOf } from '../servers.ts';
import { DAMAGED, expectInventory, filled, INTACT } from '../testing/bulk.ts';
import { relayTo } from '../testing/relay.ts';
import { expectRangesRead } from '../testing/set-ranges.ts';
import { classify } from './errors.ts';
import { type EtcdOptions, etcdConnector, etcdSystem } from './system.ts';

const SCENARIO = `
  - name: leader-and-all
    title: The leader is partitioned, and then all members lose power
    workloads:
      - set: { on: coordination, name: set, ratePerSecond: 20, clients: 3, readEvery: 50 }
      - register: { on: coordination, name: register, ratePerSecond: 20, clients: 3 }
    schedule:
      - { at: 1s, fault: { partition: { lasts: 60s } }, until: served, target: { role: primary, of: coordination } }
      - { at: after recovery, fault: { power-cycle: { offFor: 1s } }, target: { named: [etcd1, etcd2, etcd3] } }
    expect: [nothing-lost, no-duplicates, linearizable, { measure: two-primaries, atMost: 0 }]
`;

test('a cluster with client certificates, a password and a proxy goes from init to a pass', async () => {
  const nodes = ['etcd1', 'etcd2', 'etcd3'];
  const cwd = await protocolProject('etcd', { certificateFor: [...nodes, 'lb'] });
  const { topology, output } = await initIn(cwd);
  expect(topology.systems, output).toEqual({
    coordination: {
      protocol: 'etcd',
      nodes,
      through: 'lb:12379',
      tls: { ca: 'certs/ca.pem', cert: 'certs/server.pem', key: 'certs/server.key' },
      user: 'root',
      password: '$ROOT_PASSWORD',
    },
  });
  expect(output).not.toContain('TODO');
  appendFileSync(join(cwd, 'blackstart.yaml'), SCENARIO);
  const run = await runIn(cwd, 'leader-and-all');
  expect(differences(run.verdict, { failsBy: [] }), run.output).toEqual([]);
}, 480_000);

test('a server with --unsafe-no-fsync loses acknowledged writes in a power cut', async () => {
  const cwd = await protocolProject('etcd');
  await initIn(cwd, 'no-fsync.yaml', '--no-start');
  shortenBlackout(cwd);
  const { verdict, output } = await runIn(cwd, 'blackout');
  expect(differences(verdict, { failsBy: ['lost-writes'] }), output).toEqual([]);
});

test('a write whose answer is lost is unknown, and one that fails has not happened', async () => {
  const options: EtcdOptions = { protocol: 'etcd', nodes: ['a', 'b', 'learner'] };
  const { machines, members } = await startSystem(await protocolProject('etcd'), options, [
    'learner.yaml',
  ]);
  const [a, node] = [machineNamed(machines, 'a'), firstOf(members.nodes)];
  const serviceOn = (name: string) => firstOf(machineNamed(machines, name).services);
  const setWith = (own: Partial<EtcdOptions>, of = members) => {
    const { set } = etcdSystem(of, { ...options, ...own }).dataModels;
    return set ?? expect.unreachable();
  };
  const relay = await relayTo(members, a);
  // No connection could be made through this proxy.
  const { address, port } = relay.members.endpointOf(node, a);
  vi.stubEnv('grpc_proxy', `http://${address}:${port}`).stubEnv('no_grpc_proxy', 'none.test');
  onTestFinished(() => void vi.unstubAllEnvs());

  const how = { clock: monotonicClock, clientIndex: 0, timeoutMs: 10_000, settings: {} };
  await using client = setWith({}, relay.members).open(machines, how);
  relay.swallowAnswerTo(/set\/0+1/);
  expect(await client.invoke({ f: 'add', value: 1 })).toMatchObject({ type: 'info' });
  for (const value of [2, 2])
    expect(await client.invoke({ f: 'add', value })).toMatchObject({ type: 'ok' });
  expect(relay.matches()).toBe(1);
  for (const machine of machines) expect(await setWith({}).readAll?.(machine)).toEqual([1, 2, 2]);

  await bulkDataIsReadBack({ machines, members }, options);

  await using other = setWith({ prefix: '/ranges/' }).open(machines, how);
  await expectRangesRead(other);

  const put = (own: Partial<EtcdOptions>) =>
    etcdConnector(members, own)
      .use(node, a, ({ kv }) => kv.put({ key: Buffer.from('/blackstart/set/3') }))
      .catch(classify);
  const failure = (code: string) => ({ type: 'fail', error: { code } });
  await using watcher = etcdSystem(members, options).watch(a, machines);
  const role = () => expect.poll(async () => watcher.observe(), { timeout: 60_000, interval: 250 });
  await serviceOn('b').stop({ withinMs: 1_000 });
  await role().toMatchObject({ reachable: true, role: 'none' });
  expect(await put({})).toMatchObject(failure('NO_LEADER'));
  await serviceOn('b').start();
  await role().not.toMatchObject({ role: 'none' });

  const commands = [
    'user add root:$PASSWORD',
    'user add shop:$PASSWORD',
    'role add shop',
    'role grant-permission shop --prefix readwrite /shop/',
    'user grant-role shop shop',
    'auth enable',
  ];
  const script = commands.map((one) => `etcdctl ${one}`).join(' && ');
  expect(await serviceOn('a').exec(['sh', '-c', script])).toMatchObject({ exitCode: 0 });
  const shop = { user: 'shop', password: '$PASSWORD' };
  expect(await put({})).toMatchObject(failure('NO_USER'));
  expect(await put(shop)).toMatchObject(failure('PERMISSION_DENIED'));
  expect(await setWith({ password: '$PASSWORD' }).readAll?.(a)).toEqual([1, 2, 2]);

  await expect(etcdConnector(members, { password: '$WRONG' }).logIn(node, a)).rejects.toThrow(
    LoginRefused,
  );
  await expect(setWith(shop).prepare(machines, {})).rejects.toMatchObject({
    code: 'USAGE',
    hint: expect.stringContaining('`prefix`'),
  });
  await setWith({ ...shop, prefix: '/shop/' }).prepare(machines, {});
});

async function bulkDataIsReadBack({ machines, members }: StartedSystem, options: EtcdOptions) {
  const [first, learner] = [firstOf(machines), machineNamed(machines, 'learner')];
  const bulk = await filled(etcdSystem(members, options).bulk, machines);
  expect(await bulk.compare(learner)).toEqual(INTACT);
  await etcdConnector(members, {}).use(firstOf(members.nodes), first, async ({ kv }) => {
    const put = (key: string, value: string) =>
      kv.put({ key: Buffer.from(key), value: Buffer.from(value) });
    await kv.deleteRange({ key: Buffer.from('/blackstart/preloaded/0000000000') });
    await put('/blackstart/preloaded/0000000001', 'other');
    for (const machine of machines) expect(await bulk.compare(machine)).toEqual(DAMAGED);
    await put('/orders/1', 'open');
    await expectInventory(
      () => bulk.inventory?.(first),
      { name: 'keys', count: 1 },
      () => put('/orders/1', 'paid'),
    );

    for (let from = 0; from <= PAGE_ELEMENTS; from += 100)
      await kv.txn({
        success: Array.from({ length: 100 }, (_, index) => ({
          request_put: { key: Buffer.from(`/many/set/${from + index}`) },
        })),
      });
  });
  const { set } = etcdSystem(members, { ...options, prefix: '/many/' }).dataModels;
  expect(await set?.readAll?.(learner)).toHaveLength(PAGE_ELEMENTS + 100);
}
