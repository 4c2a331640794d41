import {
  afterRecovery,
  at,
  chaos,
  diskError,
  diskFull,
  predictRabbitmqSilence,
  rabbitmq,
  role,
  rto,
  seconds,
} from '../../lib/index.ts';
import {
  limitedByDuration,
  lossyLink,
  stall,
  starved,
  timing,
  wrongClock,
} from '../support/grey-failures.ts';
import { messages, messagesIntact } from '../support/rabbitmq.ts';

const mirrored = { topology: rabbitmq(), workloads: [messages], timing };
const replica = role('replica');

const stalls = limitedByDuration([[stall(10), replica]]);

export const rabbitmqStall = chaos('rabbitmq-stall', {
  ...mirrored,
  ...stalls,
  title: 'The disk of one mirror of a queue stalls for 10 s',
  expect: [...stalls.expect, ...messagesIntact],
});

const greyFailures = limitedByDuration([
  [stall(1), replica],
  [lossyLink, role('primary')],
  [wrongClock, role('primary')],
  [starved, replica],
]);

export const rabbitmqHalfIll = chaos('rabbitmq-half-ill', {
  ...mirrored,
  ...greyFailures,
  title:
    'Nodes of a mirrored queue have a short disk stall, a lossy link, a wrong clock and CPU starvation',
  expect: [...greyFailures.expect, ...messagesIntact],
});

const longStall = {
  workloads: [messages],
  schedule: [at(0, stall(60), replica)],
  expect: [rto.all.atMost(predictRabbitmqSilence().maxMs), ...messagesIntact],
  timing,
};

/** Expected to fail: a message is confirmed only when every mirror has it on disk. */
export const rabbitmqLongStall = chaos('rabbitmq-long-stall', {
  ...longStall,
  title: 'The disk of one mirror of a queue stalls for 60 s',
  topology: rabbitmq(),
});

export const rabbitmqQuorumStall = chaos('rabbitmq-quorum-stall', {
  ...longStall,
  title: 'The disk of one follower of a quorum queue stalls for 60 s',
  topology: rabbitmq({ queue: 'quorum' }),
});

export const rabbitmqDiskFails = chaos('rabbitmq-disk-fails', {
  ...mirrored,
  title: 'The disk of one mirror of a queue is full, and later fails',
  schedule: [diskFull({ lasts: seconds(15) }), diskError({ lasts: seconds(8) })].map((fault) =>
    afterRecovery(fault, replica),
  ),
  expect: messagesIntact,
});
