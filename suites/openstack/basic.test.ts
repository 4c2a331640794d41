import { expect } from 'vitest';
import { ordersWereInFlight as unless } from '../support/orders.ts';
import { fails, passes, test } from '../support/scenario-test.ts';
import {
  controlPlanePowerServices,
  openstackBrokerRestart,
  openstackBrokerSilent,
  openstackDeaf,
  openstackHastyRestart,
  openstackIdlePools,
  openstackIdlePoolsBounded,
} from './basic.ts';

test(
  'after a controller loses power, users are served again, no service stays unresponsive, and no row is lost',
  passes(controlPlanePowerServices, { unless }),
);

test('OpenStack recovers from a hung broker node', passes(openstackBrokerSilent, { unless }));

test(
  'OpenStack recovers from a restart of the whole broker',
  passes(openstackBrokerRestart, { unless }),
);

test(
  'OpenStack recovers from a rolling restart that does not wait for services',
  passes(openstackHastyRestart, { unless }),
);

test(
  'a nova-compute that is silently partitioned from its broker node is unresponsive, but listed as up',
  fails(openstackDeaf, ['deaf']),
  ({ verdict }) => {
    const failed = verdict.judgements.filter((one) => one.verdict === 'fail');
    expect(failed.map(({ finding }) => finding)).toMatchObject([
      { subject: { machine: 'compute-1' }, note: expect.stringMatching(/reported "up" in [1-9]/) },
    ]);
  },
);

test(
  'an API hangs if its idle connections had the database virtual IP as their source and that moves',
  fails(openstackIdlePools, ['rto.redundancy', 'nodes-down']),
);

test('a low tcp_retries2 limits the hang', passes(openstackIdlePoolsBounded));
