import {
  afterRecovery,
  chaos,
  deaf,
  fixtureFolder,
  messaging,
  named,
  noPhantoms,
  nothingLost,
  ofFault,
  partition,
  powerCycle,
  rto,
  seconds,
} from '../../lib/index.ts';
import { messagingSynRetries } from '../messaging/basic.ts';

/** A client closes a silent connection within 12.5 s. Each attempt to reach the lost node takes another 3 s. */
const SILENT_MS = seconds(30);
const lasts = SILENT_MS + seconds(5);

/**
 * The clients reconnect quickly, so that their timers hide little of the broker's recovery. The limit is
 * on `rto.all`, because the time of a single server depends on the node that it happens to use.
 * The partition costs either 11 or 16 s, so a proof that it is no slower can take 40 pairs. It is
 * watched, and limited by `deaf`.
 */
export const messagingGate = chaos('messaging-gate', {
  ...messagingSynRetries,
  title:
    'The broker node of an RPC server loses power, and the server is partitioned from its node',
  topology: messaging({
    synRetries: 1,
    overlays: { messaging: [fixtureFolder('variants/messaging-prompt')] },
  }),
  schedule: [
    afterRecovery(powerCycle({ offFor: lasts }), named('rpc-1.broker'), { until: 'served' }),
    afterRecovery(
      partition({ lasts, shape: 'custom', cuts: 'rpc-1 <> rpc-1.broker', arp: 'passes' }),
      named('rpc-1'),
      { until: 'served' },
    ),
  ],
  expect: [ofFault(1, rto.all.atMost(SILENT_MS)), deaf.atMost(SILENT_MS), nothingLost, noPhantoms],
});
