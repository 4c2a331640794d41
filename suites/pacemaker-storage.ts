import {
  afterRecovery,
  all,
  at,
  chaos,
  fenced,
  kill,
  noPhantoms,
  nothingLost,
  pacemaker,
  partition,
  pause,
  powerCycle,
  role,
  rto,
  seconds,
  twoPrimaries,
} from '../lib/index.ts';
import { rows, takeoverMs, timing, variants } from './support/pacemaker.ts';

const active = role('primary');
const database = { service: 'database' } as const;
const sound = [nothingLost, noPhantoms, twoPrimaries.never];
const inTime = rto.all.atMost(takeoverMs(database));
/** Longer than it takes until the node is fenced. */
const lasts = seconds(9);

export const pacemakerDatabase = chaos('pacemaker-database', {
  ...rows,
  title: 'The node with a MariaDB on a shared disk is cut off, frozen, killed, and loses its power',
  topology: pacemaker(database),
  schedule: [
    at(0, partition({ lasts }), active),
    afterRecovery(pause({ lasts }), active),
    afterRecovery(kill({ downFor: lasts }), active),
    afterRecovery(powerCycle({ offFor: lasts }), active),
  ],
  expect: [inTime, ...sound, fenced.atMost(4)],
});

export const pacemakerMountedTwice = chaos('pacemaker-mounted-twice', {
  ...rows,
  title: 'Two nodes with a shared disk and no fencing lose each other for 14 s',
  topology: pacemaker({ ...database, ...variants('unfenced') }),
  schedule: [at(0, partition({ lasts: seconds(14) }), active)],
  expect: sound,
  timing: { ...timing, recoverWithinMs: seconds(20) },
});

export const pacemakerThaws = chaos('pacemaker-thaws', {
  ...pacemakerMountedTwice,
  title: 'The active one of two nodes with a shared disk and no fencing is frozen for 14 s',
  schedule: [at(0, pause({ lasts: seconds(14) }), active)],
});

export const pacemakerNoSwitch = chaos('pacemaker-no-switch', {
  ...rows,
  title: 'The active node is cut off from everybody, and the other one from the power switch',
  topology: pacemaker({ ...database, ...variants('no-delay') }),
  schedule: [
    at(
      0,
      partition({
        lasts: takeoverMs({ ...database, ...variants('no-delay') }) + seconds(2),
        shape: 'custom',
        cuts: 'node-1 <> node-2; node-1 <> clients; node-1 <> switch; node-2 <> switch',
      }),
      all(),
    ),
  ],
  expect: [rto.all.atMost(takeoverMs({ ...database, ...variants('no-delay') })), ...sound],
});

export const pacemakerIscsi = chaos('pacemaker-iscsi', {
  ...rows,
  title: 'The node with a MariaDB on an iSCSI disk loses its power',
  topology: pacemaker({ ...database, storage: 'iscsi' }),
  schedule: [at(0, powerCycle({ offFor: lasts }), active)],
  expect: [inTime, ...sound],
});

const withDevice = { ...database, quorumDevice: true, ...variants('no-delay') };

export const pacemakerNfs = chaos('pacemaker-nfs', {
  ...rows,
  title:
    'Two nodes with a quorum device and a MariaDB on a disk over NFS lose each other; then the active one is frozen',
  topology: pacemaker({ ...withDevice, storage: 'nfs' }),
  schedule: [
    at(0, partition({ lasts, shape: 'apart' }), all({ of: 'pacemaker' })),
    afterRecovery(pause({ lasts }), active),
  ],
  expect: [rto.all.atMost(takeoverMs(withDevice)), ...sound, fenced.atMost(2)],
});

export const pacemakerReplicated = chaos('pacemaker-replicated', {
  ...rows,
  title: 'The promoted one of two replicating MariaDB loses its power',
  topology: pacemaker({ service: 'replicated-database' }),
  schedule: [at(0, powerCycle({ offFor: seconds(14) }), active)],
  expect: [rto.all.atMost(takeoverMs({ service: 'replicated-database' })), ...sound],
});

export const pacemakerBroker = chaos('pacemaker-broker', {
  ...rows,
  title:
    'All nodes lose their power, with confirmed messages in a RabbitMQ that the agent rabbitmq-cluster starts',
  topology: pacemaker({ service: 'broker' }),
  schedule: [at(0, powerCycle({ offFor: seconds(1) }), all())],
  expect: [nothingLost],
  timing: { ...timing, recoverWithinMs: seconds(180) },
});
