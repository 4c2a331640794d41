import {
  at,
  chaos,
  kill,
  mariadb,
  named,
  noPhantoms,
  nothingLost,
  partition,
  powerCycle,
  role,
  rto,
  seconds,
  service,
  set,
  twoPrimaries,
} from '../../lib/index.ts';
import { consistent, dataIntact } from '../support/assertions.ts';

/** Neither MHA nor keepalived takes the old primary back, so redundancy is never full again. */
const common = {
  workloads: [set({ on: 'mariadb', ratePerSecond: 50 })],
  mayStayUnhealthy: ['mariadb/redundancy'],
  timing: { recoverWithinMs: seconds(5) },
};
const primary = role('primary');
const semiSync = { replication: 'semi-sync', waitPoint: 'after-sync' } as const;

/** Four pings, 3 s apart, and the failover itself. The fault lasts longer, so a return cannot pass. */
export const MHA_MS = seconds(30);
const lasts = MHA_MS + seconds(2);

export const mariadbMhaKill = chaos('mariadb-mha-kill', {
  ...common,
  title: 'An asynchronous primary is killed, and MHA saves its binary log over SSH',
  topology: mariadb({ failover: 'mha' }),
  schedule: [at(seconds(1), kill({ downFor: lasts }), service('mariadb', primary))],
  expect: [rto.all.atMost(MHA_MS), ...consistent],
});

export const mariadbMhaPower = chaos('mariadb-mha-power', {
  ...common,
  title: 'A semi-synchronous primary loses power, and MHA promotes the most advanced replica',
  topology: mariadb({ failover: 'mha', ...semiSync }),
  schedule: [at(seconds(1), powerCycle({ offFor: lasts }), primary)],
  expect: [rto.all.atMost(MHA_MS), ...consistent],
});

export const mariadbMhaIsolated = chaos('mariadb-mha-isolated', {
  ...common,
  title: 'An asynchronous primary is cut off from MHA and its replicas, and still takes writes',
  topology: mariadb({ failover: 'mha' }),
  schedule: [at(seconds(1), partition({ lasts }), primary)],
  expect: [nothingLost, twoPrimaries.never],
});

const managerCutOff = [
  at(
    seconds(1),
    partition({ lasts, shape: 'custom', cuts: 'manager <> mariadb-1' }),
    named('manager'),
  ),
];

export const mariadbMhaNoSecondCheck = chaos('mariadb-mha-no-second-check', {
  ...common,
  title: 'MHA’s manager is cut off from a living primary, and asks no other machine',
  topology: mariadb({ failover: 'mha', secondCheck: false }),
  schedule: managerCutOff,
  expect: [nothingLost, twoPrimaries.never],
});

export const mariadbMhaSecondCheck = chaos('mariadb-mha-second-check', {
  title: 'MHA’s manager is cut off from a living primary, and asks the replicas first',
  topology: mariadb({ failover: 'mha' }),
  workloads: common.workloads,
  schedule: managerCutOff,
  expect: [rto.all.atMost(0), ...consistent],
});

/** Three advertisements, 1 s apart. A new primary without a replica then waits 2 s for one. */
const KEEPALIVED_MS = seconds(10);

export const mariadbKeepalivedPower = chaos('mariadb-keepalived-power', {
  ...common,
  title: 'A semi-synchronous primary loses power, and keepalived promotes its replica',
  topology: mariadb({ failover: 'keepalived', ...semiSync, fallbackAfter: seconds(2) }),
  schedule: [at(seconds(1), powerCycle({ offFor: seconds(12) }), primary)],
  expect: [rto.all.atMost(KEEPALIVED_MS), ...consistent],
});

export const mariadbKeepalivedPartition = chaos('mariadb-keepalived-partition', {
  ...common,
  title: 'keepalived promotes a replica that is only cut off from its primary',
  topology: mariadb({ failover: 'keepalived' }),
  schedule: [at(seconds(1), partition({ lasts: seconds(10) }), primary)],
  expect: [nothingLost, noPhantoms, twoPrimaries.never],
});

export const mariadbKeepalivedTwoPrimaries = chaos('mariadb-keepalived-two-primaries', {
  title: 'The active one of two primaries is killed, and keepalived moves the virtual IP',
  topology: mariadb({ failover: 'keepalived', mode: 'primary-primary' }),
  workloads: common.workloads,
  schedule: [at(seconds(1), kill({ downFor: seconds(12) }), service('mariadb', primary))],
  expect: [rto.all.atMost(KEEPALIVED_MS), rto.redundancy.atMost(seconds(30)), ...dataIntact],
});
