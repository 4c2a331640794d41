import { chaos } from '../../lib/index.ts';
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
