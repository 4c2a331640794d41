import { expect } from 'vitest';
import { lostAnElection } from '../support/redis-elections.ts';
import { passes, test } from '../support/scenario-test.ts';
import {
  cephNewest,
  pacemakerNewest,
  rabbitmqNewest,
  rabbitmqStreamKill,
  redisNewest,
  valkeyNewest,
} from './newest.ts';

for (const [product, version, expected] of [
  ['RabbitMQ', '4.2', passes(rabbitmqNewest)],
  ['Redis', '8', passes(redisNewest, { or: lostAnElection })],
  ['Valkey', '9', passes(valkeyNewest, { or: lostAnElection })],
  ['Ceph', '18', passes(cephNewest)],
  ['Pacemaker', '3.0', passes(pacemakerNewest)],
] as const)
  test(`${product} ${version} passes the smoke scenario`, expected, ({ history }) =>
    expect(history.header.versions[`version of ${product}`]).toMatch(new RegExp(`^${version}\\.`)),
  );

test('a stream keeps its messages when a node is killed', passes(rabbitmqStreamKill));
