import {
  afterRecovery,
  all,
  at,
  chaos,
  deliveryDelay,
  noPhantoms,
  nothingLost,
  partition,
  rabbitmq,
  type Scenario,
  seconds,
} from '../../lib/index.ts';
import { messages, timing } from '../support/rabbitmq.ts';

/** Longer than the link's heartbeat timeout, so that it gives its connection up. */
const CUT_MS = seconds(10);

type Mode = 'shovel' | 'federation';

/**
 * Cuts the link in both directions, and then only the way back. In the second cut, messages arrive
 * and their acknowledgements do not.
 */
const cutLink = (mode: Mode, ackMode: 'on-confirm' | 'on-publish' | 'no-ack'): Scenario =>
  chaos(`rabbitmq-${mode}-${ackMode}`, {
    title: `The ${mode} link between two clusters is cut, with ack-mode ${ackMode}`,
    topology: rabbitmq({ mode, ackMode }),
    workloads: [messages],
    schedule: [
      at(seconds(1), partition({ lasts: CUT_MS, shape: 'apart' }), all()),
      afterRecovery(
        partition({ lasts: CUT_MS, shape: 'custom', cuts: 'downstream-1 > upstream-1' }),
        all(),
      ),
    ],
    expect: [nothingLost, noPhantoms, deliveryDelay.atMost(CUT_MS + seconds(20))],
    timing,
  });

export const rabbitmqShovelOnConfirm = cutLink('shovel', 'on-confirm');
export const rabbitmqShovelOnPublish = cutLink('shovel', 'on-publish');
export const rabbitmqShovelNoAck = cutLink('shovel', 'no-ack');
export const rabbitmqFederationOnConfirm = cutLink('federation', 'on-confirm');
export const rabbitmqFederationOnPublish = cutLink('federation', 'on-publish');
export const rabbitmqFederationNoAck = cutLink('federation', 'no-ack');
