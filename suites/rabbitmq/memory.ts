import {
  at,
  availability,
  chaos,
  fixtureFolder,
  none,
  nothingLost,
  queue,
  rabbitmq,
  role,
  seconds,
} from '../../lib/index.ts';
import { timing } from '../support/grey-failures.ts';

const littleMemory = fixtureFolder('variants/rabbitmq-little-memory');

const largeMessages = {
  workloads: [queue({ ratePerSecond: 20, kib: 512 })],
  schedule: [at(0, none({ lasts: seconds(40) }), role('replica'))],
  expect: [availability.atLeast(99), nothingLost],
  timing: { ...timing, recoverWithinMs: seconds(5) },
};

/**
 * Expected to fail. Consumed messages stay in memory with the log, and each memory alarm blocks all
 * publishers.
 */
export const rabbitmqMemoryMark = chaos('rabbitmq-memory-mark', {
  ...largeMessages,
  title:
    'Large messages pass through a quorum queue whose log may exceed the memory high watermark',
  topology: rabbitmq({ queue: 'quorum', overlays: [littleMemory] }),
});

export const rabbitmqSmallLog = chaos('rabbitmq-small-log', {
  ...largeMessages,
  title:
    'Large messages pass through a quorum queue whose log stays far below the memory high watermark',
  topology: rabbitmq({
    queue: 'quorum',
    overlays: [littleMemory, fixtureFolder('variants/rabbitmq-small-wal')],
  }),
});
