import { expect, test } from 'vitest';
import { compose } from '../index.ts';

const RESERVED =
  'compose project ceph control-plane edge galera keystone ledger memcached messaging pacemaker rabbitmq redis';

test.for(RESERVED.split(' '))('no system of a project can take the built-in name %s', (name) => {
  expect(() =>
    compose({ files: ['compose.yaml'], systems: { [name]: { protocol: 'redis', nodes: ['a'] } } }),
  ).toThrow(`found '${name}', which is a built-in system`);
});
