import {
  at,
  chaos,
  fenced,
  nothingDiverged,
  pacemaker,
  powerCycle,
  rto,
  seconds,
  twoPrimaries,
} from '../lib/index.ts';
import {
  active,
  fourLosses,
  pages,
  rows,
  sound,
  soundDisk,
  takeoverMs,
} from './support/pacemaker.ts';

export const pacemakerWeb = chaos('pacemaker-web', {
  ...pages,
  title: 'The node with an nginx is cut off, frozen, killed, and loses its power',
  topology: pacemaker(),
  schedule: fourLosses,
  expect: [rto.all.atMost(takeoverMs()), twoPrimaries.never, fenced.atMost(4)],
});

const replicated = { service: 'replicated-database' } as const;

export const pacemakerReplicated = chaos('pacemaker-replicated', {
  ...rows,
  title:
    'The promoted one of two replicating MariaDB is cut off, frozen, killed, and loses its power',
  topology: pacemaker(replicated),
  schedule: fourLosses,
  expect: [rto.all.atMost(takeoverMs(replicated)), ...sound, nothingDiverged],
});

const iscsi = { service: 'database', storage: 'iscsi' } as const;

export const pacemakerIscsi = chaos('pacemaker-iscsi', {
  ...rows,
  title: 'The node with a MariaDB on an iSCSI disk loses its power',
  topology: pacemaker(iscsi),
  schedule: [at(0, powerCycle({ offFor: seconds(12) }), active)],
  expect: [rto.all.atMost(takeoverMs(iscsi)), ...soundDisk],
});
