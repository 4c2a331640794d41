import { expect } from 'vitest';
import {
  controlPlanePowerServices,
  openstackBrokerRestart,
  openstackBrokerSilent,
  openstackDeaf,
  openstackHastyRestart,
  openstackIdlePools,
  openstackIdlePoolsBounded,
} from './openstack.ts';
import { fails, passes, test } from './support/claims.ts';
import { ordersWereOnTheirWay as unless } from './support/orders.ts';

test(
  'a controller loses power: users are served again, nobody stays deaf, and no row is lost',
  passes(controlPlanePowerServices, { unless }),
);

test('the same when a node of the broker hangs', passes(openstackBrokerSilent, { unless }));

test('the same when the whole broker is restarted', passes(openstackBrokerRestart, { unless }));

test(
  'the same under a deployment tool that does not wait',
  passes(openstackHastyRestart, { unless }),
);

test(
  'a nova-compute that is silently cut off from one node of the broker is deaf, and listed as up',
  fails(openstackDeaf, ['deaf']),
  ({ verdict }) => {
    const failed = verdict.judgements.filter((one) => one.verdict === 'fail');
    expect(failed.map(({ finding }) => finding)).toMatchObject([
      { subject: { machine: 'compute-1' }, note: expect.stringMatching(/said "up" in [1-9]/) },
    ]);
  },
);

test(
  'an API whose idle connections had the database address as their source hangs when that moves',
  fails(openstackIdlePools, ['rto.redundancy', 'nodes-down']),
);

test('tcp_retries2 bounds that', passes(openstackIdlePoolsBounded));
