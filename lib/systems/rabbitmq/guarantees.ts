import { all, majority } from '../../core/model/target.ts';
import type { ProductPromise } from '../../core/product/survival-promise.ts';
import { seconds } from '../../core/text/duration.ts';
import { noPhantoms, nothingLost, twoPrimaries } from '../../judge/measures/assertions.ts';
import {
  between,
  cuttingPower,
  group,
  inTurn,
  isolating,
  killing,
  losingPackets,
  oneMachine,
  pausing,
  restarting,
  stallingDisk,
  withRole,
} from '../../scenario/faults/moves.ts';
import { queue } from '../../scenario/workloads/queue.ts';
import { rabbitmq } from './topology.ts';

/** RabbitMQ's guarantees, limited to those that its suites verify. */
export const rabbitmqGuarantees: ProductPromise = {
  calledAlso: 'rabbitmq-4',
  usual: () => ({
    topology: rabbitmq(),
    workloads: [queue({ ratePerSecond: 50, deadlineMs: seconds(2) })],
  }),
  moves: [
    killing(withRole('primary'), between(2, 6)),
    killing(oneMachine, between(2, 6)),
    pausing(oneMachine, between(1, 3)),
    cuttingPower(withRole('primary'), between(8, 18)),
    cuttingPower(oneMachine, between(8, 18)),
    isolating(oneMachine, between(12, 18)),
    stallingDisk(oneMachine, between(1, 10)),
    losingPackets(oneMachine, between(3, 8)),
    cuttingPower(group(all()), between(2, 6)),
    cuttingPower(group(majority()), between(8, 12)),
    restarting(inTurn()),
  ],
  expect: [nothingLost, noPhantoms, twoPrimaries.never],
  timing: { steadyMs: seconds(2), stabilityMs: seconds(2) },
  without: [
    'pauses of more than 3 s: pause_minority does not detect a node that was frozen for longer than net_ticktime',
  ],
};
