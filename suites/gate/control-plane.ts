import {
  chaos,
  ofFault,
  ofWorkload,
  predictRabbitmqSilence,
  queue,
  rto,
  seconds,
} from '../../lib/index.ts';
import { controlPlaneBlackStart, powerCutBackInOrder, repeatable } from '../control-plane/basic.ts';

/** The black start for the gate, where one lost write fails a candidate. */
export const controlPlaneAllPower = chaos('control-plane-all-power', {
  ...controlPlaneBlackStart,
  title: 'All controllers of a control plane lose power at once, and come back one by one in order',
  schedule: [powerCutBackInOrder],
});

/**
 * Only the first power cut hits the Redis primary, and a cache that Keystone still uses. Their
 * recovery times have no limit here, because each sample would need a new control plane.
 */
export const controlPlaneGate = chaos('control-plane-gate', {
  ...controlPlaneBlackStart,
  ...repeatable,
  title:
    'The controller with the virtual IPs loses power, the active HAProxy is killed, and all controllers lose power',
});

/** A client's usual timeout of 2 s would round the RTO up by more than the margin. */
const messages = queue({
  name: 'messages',
  ratePerSecond: 25,
  deadlineMs: seconds(2),
  timeoutMs: seconds(1),
});

/**
 * Every controller has a mirror of the queue, so every power cut stops it, as it stops the database.
 * Keystone's times have no limit, because its few requests measure them only to about the margin.
 */
export const controlPlaneFailovers = chaos('control-plane-failovers', {
  ...controlPlaneGate,
  title:
    'The database, the broker and the virtual IPs fail over together, HAProxy is killed, and all controllers lose power',
  workloads: controlPlaneGate.workloads.map((one) => (one.name === messages.name ? messages : one)),
  schedule: controlPlaneGate.schedule.map((one, index) =>
    index < 2 ? { ...one, until: 'served' as const } : one,
  ),
  expect: [
    ofFault(1, ofWorkload(messages.name, rto.all.atMost(predictRabbitmqSilence().maxMs))),
    ...controlPlaneGate.expect,
  ],
});
