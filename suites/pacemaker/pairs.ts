import {
  afterRecovery,
  at,
  chaos,
  fenced,
  longestOutage,
  machine,
  ofFault,
  pacemaker,
  partition,
  rto,
  seconds,
  twoPrimaries,
} from '../../lib/index.ts';
import { active, pages, variants } from '../support/pacemaker.ts';

export const pacemakerPlainPair = chaos('pacemaker-plain-pair', {
  ...pages,
  title: 'Two nodes without a tie-breaker are partitioned for 8 s',
  topology: pacemaker(variants('plain-votes')),
  schedule: [at(0, partition({ lasts: seconds(8) }), active)],
  expect: [longestOutage.atMost(seconds(2)), twoPrimaries.never, fenced.atMost(0)],
});

export const pacemakerPingTarget = chaos('pacemaker-ping-target', {
  ...pages,
  title:
    'With a ping target and no fencing, the active node of two is partitioned from the router, and later from its peer',
  topology: pacemaker(variants('unfenced', 'ping-target')),
  schedule: [
    at(
      0,
      partition({ lasts: seconds(10), shape: 'custom', cuts: 'node-1 <> clients' }),
      machine(1),
    ),
    afterRecovery(partition({ lasts: seconds(8) }), active),
  ],
  expect: [ofFault(1, rto.all.atMost(seconds(9))), twoPrimaries.never],
});
