import { all, at, chaos, nothingLost, pacemaker, powerCycle, seconds } from '../../lib/index.ts';
import { rows, timing } from '../support/pacemaker.ts';

export const pacemakerBroker = chaos('pacemaker-broker', {
  ...rows,
  title:
    'All nodes lose power while a RabbitMQ managed by the rabbitmq-cluster agent has confirmed messages',
  topology: pacemaker({ service: 'broker' }),
  schedule: [at(0, powerCycle({ offFor: seconds(1) }), all())],
  expect: [nothingLost],
  timing: { ...timing, recoverWithinMs: seconds(180) },
});
