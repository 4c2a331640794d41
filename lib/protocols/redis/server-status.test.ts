import { expect, test } from 'vitest';
import { lagTracker } from '../lag.ts';
import type { Facts } from './info.ts';
import { redisRedundancy } from './redundancy.ts';
import { observationOf } from './server-status.ts';

const a = { name: 'a', address: '198.18.0.1' };
const b = { name: 'b', address: '198.18.0.2' };
const c = { name: 'c', address: '198.18.0.3' };

const healthy: Facts = {
  role: 'master',
  loading: '0',
  aof_last_write_status: 'ok',
  master_repl_offset: '140',
  slave0: 'ip=198.18.0.2,port=6379,state=online,offset=140,lag=0',
  slave1: 'ip=198.18.0.3,port=6379,state=online,offset=140,lag=1',
};

const seen = (info: Facts, replicasWanted?: number) =>
  observationOf({ info: { ...healthy, ...info }, replicasWanted }, a, [a, b, c], lagTracker());

test('a primary acts on behalf of its connected replicas', () => {
  expect(seen({})).toEqual({
    reachable: true,
    role: 'primary',
    members: ['a', 'b', 'c'],
    state: { role: 'master', replicas: 2, offset: 140 },
  });
});

test('a lagging replica is not a member', () => {
  const slave1 = 'ip=198.18.0.3,port=6379,state=online,offset=90,lag=7';
  expect(seen({ slave1 })).toMatchObject({ role: 'primary', members: ['a', 'b'] });
});

test.each<[string, Facts, number]>([
  ['loads', { loading: '1' }, 0],
  ['cannot write its AOF', { aof_last_write_status: 'err' }, 0],
  ['has too few replicas', { min_slaves_good_slaves: '0' }, 1],
])('a master that %s acknowledges nothing, and is not primary', (_, info, replicasWanted) => {
  expect(seen(info, replicasWanted)).toMatchObject({
    role: 'none',
    members: ['a'],
    state: { role: 'master' },
  });
});

test('a master with the required replicas is primary', () => {
  expect(seen({ min_slaves_good_slaves: '1' }, 1).role).toBe('primary');
});

test('a master that counts no replicas requires none: min-replicas-max-lag is 0', () => {
  expect(seen({}, 1).role).toBe('primary');
});

test('if the required number of replicas is unknown, at least one is needed', () => {
  expect(seen({ min_slaves_good_slaves: '0' }).role).toBe('none');
  expect(seen({ min_slaves_good_slaves: '1' }).role).toBe('primary');
});

test('a replica reports its primary and the state of its link', () => {
  const info = { role: 'slave', master_host: b.address, slave_repl_offset: '90' };
  expect(seen({ ...info, master_link_status: 'down', master_sync_in_progress: '0' })).toEqual({
    reachable: true,
    role: 'replica',
    members: ['a'],
    catchingUp: 90,
    state: { role: 'slave', of: 'b', link: 'down', offset: 90 },
  });
  expect(seen({ ...info, master_link_status: 'down', master_sync_in_progress: '1' })).toMatchObject(
    { state: { link: 'sync' } },
  );
});

test('a replica whose link is up lags if its offset stays behind that of its primary', () => {
  let now = 0;
  const tracker = lagTracker({ now: () => now });
  const poll = (info: Facts, host: typeof a) =>
    observationOf({ info, replicasWanted: 0, timeoutSeconds: 60 }, host, [a, b], tracker);
  const replica = {
    role: 'slave',
    master_host: 'a',
    master_link_status: 'up',
    slave_repl_offset: '90',
  };
  poll(healthy, a);
  expect(poll(replica, b)).not.toHaveProperty('catchingUp');
  now = 3_000;
  expect(poll(replica, b)).toMatchObject({
    catchingUp: 90,
    retriesWithinMs: 61_000,
    state: { lags: true },
  });
});

test.for([
  ['with the ID of the primary', 'f00d', 140, true],
  ['with another ID', 'beef', 140, false],
  ['that stay behind', 'f00d', 90, false],
] as const)('replicas on addresses that no node is known by, %s', ([, id, offset, full]) => {
  let now = 0;
  const tracker = lagTracker({ now: () => now });
  const slave1 = 'ip=10.1.0.3,port=6379,state=online,offset=140,lag=0';
  const replica = {
    role: 'slave',
    master_host: '10.1.0.100',
    master_link_status: 'up',
    master_replid: id,
    slave_repl_offset: String(offset),
  };
  const poll = () =>
    [a, b, c].map((host) => {
      const info = host === a ? { ...healthy, slave1, master_replid: 'f00d' } : replica;
      return [
        host.name,
        observationOf({ info, replicasWanted: 0 }, host, [a, b, c], tracker),
      ] as const;
    });
  poll();
  now = 3_000;
  expect(redisRedundancy(new Map(poll())).full).toBe(full);
});
