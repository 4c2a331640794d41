import {
  afterRecovery,
  at,
  chaos,
  fenced,
  longestOutage,
  machine,
  named,
  ofBlow,
  pacemaker,
  partition,
  powerCycle,
  role,
  rto,
  seconds,
  twoPrimaries,
} from '../lib/index.ts';
import { pages, takeoverMs, variants } from './support/pacemaker.ts';

const active = role('primary');
const oneActive = twoPrimaries.never;

export const pacemakerPlainPair = chaos('pacemaker-plain-pair', {
  ...pages,
  title: 'Two nodes with nothing to break a tie lose each other for 8 s',
  topology: pacemaker(variants('plain-votes')),
  schedule: [at(0, partition({ lasts: seconds(8) }), active)],
  expect: [longestOutage.atMost(seconds(2)), oneActive, fenced.atMost(0)],
});

export const pacemakerPingTarget = chaos('pacemaker-ping-target', {
  ...pages,
  title:
    'Two nodes with a ping target and no fencing: the active one loses the router, and later the other node',
  topology: pacemaker(variants('unfenced', 'ping-target')),
  schedule: [
    at(
      0,
      partition({ lasts: seconds(10), shape: 'custom', cuts: 'node-1 <> clients' }),
      machine(1),
    ),
    afterRecovery(partition({ lasts: seconds(6) }), active),
  ],
  expect: [ofBlow(1, rto.all.atMost(seconds(9))), oneActive],
});

export const pacemakerSlowStop = chaos('pacemaker-slow-stop', {
  ...pages,
  title:
    'The active one of three nodes without fencing is cut off, and needs 3 s to stop its service',
  topology: pacemaker({ nodes: 3, ...variants('unfenced', 'slow-stop') }),
  schedule: [at(0, partition({ lasts: seconds(10) }), active)],
  expect: [oneActive],
});

export const pacemakerIgnoresQuorum = chaos('pacemaker-ignores-quorum', {
  ...pacemakerSlowStop,
  title: 'The active one of three nodes without fencing is cut off, and ignores quorum',
  topology: pacemaker({ nodes: 3, ...variants('unfenced', 'ignore-quorum') }),
  schedule: [at(0, partition({ lasts: seconds(7) }), active)],
});

const seven = { nodes: 7, ...variants('parallel-fencing') };

export const pacemakerSeven = chaos('pacemaker-seven', {
  ...pages,
  title: 'Seven nodes are split, three with the service and four; later four lose their power',
  topology: pacemaker(seven),
  schedule: [
    at(0, partition({ lasts: takeoverMs(seven) }), named('node-1', 'node-2', 'node-3')),
    afterRecovery(
      powerCycle({ offFor: takeoverMs(seven) }),
      named('node-1', 'node-2', 'node-3', 'node-7'),
    ),
  ],
  expect: [ofBlow(1, rto.all.atMost(takeoverMs(seven))), oneActive],
});
