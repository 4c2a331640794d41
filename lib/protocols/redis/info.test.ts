import { expect, test } from 'vitest';
import { pairs, parseInfo, replicasIn } from './info.ts';

const answer = [
  '# Replication',
  'role:master',
  'connected_slaves:2',
  'slave0:ip=198.18.0.12,port=6379,state=online,offset=140,lag=1',
  'slave1:ip=198.18.0.13,port=6379,state=wait_bgsave,offset=0,lag=0',
  'master_failover_state:no-failover',
  '',
].join('\r\n');

test('INFO has one field per line', () => {
  expect(parseInfo(answer)).toMatchObject({ role: 'master', connected_slaves: '2' });
});

test('a primary lists its replicas with their state and lag', () => {
  expect(replicasIn(parseInfo(answer))).toEqual([
    { address: '198.18.0.12', online: true, lagSeconds: 1 },
    { address: '198.18.0.13', online: false, lagSeconds: 0 },
  ]);
});

test('a sentinel replies with alternating names and values', () => {
  expect(pairs(['name', 'mymaster', 'flags', 'master'])).toEqual({
    name: 'mymaster',
    flags: 'master',
  });
});
