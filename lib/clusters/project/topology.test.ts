import { expect, test } from 'vitest';
import { compose } from '../../index.ts';
import { isBuiltIn } from '../built-in/index.ts';

const RESERVED =
  'compose project ceph control-plane edge galera keystone memcached messaging pacemaker rabbitmq redis';

test.for(RESERVED.split(' '))('no system of a project can take the built-in name %s', (name) => {
  expect(() =>
    compose({ files: ['compose.yaml'], systems: { [name]: { protocol: 'redis', nodes: ['a'] } } }),
  ).toThrow(`found '${name}', which is a built-in system`);
});

test.for(['ledger', 'mariadb', 'mongodb', 'mysql', 'neutron', 'prometheus', 'swift', 'twemproxy'])(
  'a system of a project may be called %s, for which Blackstart predicts nothing',
  (name) => expect(isBuiltIn(name)).toBe(false),
);
