import {
  afterRecovery,
  at,
  chaos,
  named,
  ofFault,
  pacemaker,
  partition,
  powerCycle,
  rto,
  seconds,
  twoPrimaries,
} from '../../lib/index.ts';
import { active, pages, takeoverMs, variants } from '../support/pacemaker.ts';

const oneActive = twoPrimaries.never;

export const pacemakerSlowStop = chaos('pacemaker-slow-stop', {
  ...pages,
  title:
    'The active node of three without fencing is partitioned, and needs 4 s to stop its service',
  topology: pacemaker({ nodes: 3, ...variants('unfenced', 'slow-stop') }),
  schedule: [at(0, partition({ lasts: seconds(12) }), active)],
  expect: [oneActive],
});

export const pacemakerIgnoresQuorum = chaos('pacemaker-ignores-quorum', {
  ...pacemakerSlowStop,
  title: 'The active node of three without fencing is partitioned, and ignores quorum',
  topology: pacemaker({ nodes: 3, ...variants('unfenced', 'ignore-quorum') }),
  schedule: [at(0, partition({ lasts: seconds(8) }), active)],
});

const seven = { nodes: 7, ...variants('parallel-fencing', 'all-busy') };

export const pacemakerSeven = chaos('pacemaker-seven', {
  ...pages,
  title:
    'Seven nodes are split into three with the service and four without; later four lose power',
  topology: pacemaker(seven),
  schedule: [
    at(0, partition({ lasts: takeoverMs(seven) }), named('node-1', 'node-2', 'node-3')),
    afterRecovery(
      powerCycle({ offFor: takeoverMs(seven) }),
      named('node-1', 'node-2', 'node-3', 'node-7'),
    ),
  ],
  expect: [ofFault(1, rto.all.atMost(takeoverMs(seven))), oneActive],
});
