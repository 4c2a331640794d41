import {
  afterRecovery,
  all,
  at,
  chaos,
  exec,
  kill,
  mysql,
  named,
  partition,
  pause,
  powerCycle,
  replicas,
  role,
  rto,
  seconds,
  set,
} from '../../lib/index.ts';
import { consistent, dataIntact } from '../support/assertions.ts';

const workloads = [set({ on: 'mysql', ratePerSecond: 50 })];

/** A dead member is expelled after about 22 s. The fault lasts longer, so a return cannot pass. */
const FAILOVER_MS = seconds(28);
const lasts = FAILOVER_MS + seconds(2);

const threeLosses = [
  at(seconds(1), kill({ downFor: lasts }), role('primary')),
  afterRecovery(pause({ lasts }), role('primary')),
  afterRecovery(partition({ lasts }), role('primary')),
];

export const mysqlSinglePrimary = chaos('mysql-single-primary', {
  title: 'The primary of a group is killed, frozen and cut off, one after another',
  topology: mysql(),
  workloads,
  schedule: threeLosses,
  expect: [rto.all.atMost(FAILOVER_MS), rto.redundancy.atMost(seconds(90)), ...consistent],
});

export const mysqlMultiPrimary = chaos('mysql-multi-primary', {
  ...mysqlSinglePrimary,
  title: 'One of three primaries is killed, frozen and cut off, one after another',
  topology: mysql({ mode: 'multi-primary' }),
});

export const mysqlMinority = chaos('mysql-minority', {
  title: 'Both secondaries are frozen for 15 s, so the primary has no majority',
  topology: mysql(),
  workloads,
  schedule: [at(seconds(1), pause({ lasts: seconds(15) }), replicas())],
  expect: [rto.all.atMost(seconds(14)), ...consistent],
});

const NO_REJOIN = 'SET GLOBAL group_replication_autorejoin_tries = 0';

export const mysqlExpelled = chaos('mysql-expelled', {
  title: 'A secondary without automatic rejoin is cut off until it is expelled',
  topology: mysql(),
  workloads,
  setup: [{ step: exec({ command: ['mysql', '-e', NO_REJOIN] }), target: named('mysql-3') }],
  schedule: [at(seconds(1), partition({ lasts: seconds(20) }), named('mysql-3'))],
  expect: [rto.redundancy.atMost(seconds(35)), ...consistent],
  timing: { recoverWithinMs: seconds(20) },
});

export const mysqlAllOff = chaos('mysql-all-off', {
  title: 'All members lose power at once, and none bootstraps a group',
  topology: mysql(),
  workloads,
  schedule: [at(seconds(1), powerCycle({ offFor: seconds(2) }), all())],
  expect: [rto.all.atMost(seconds(20)), ...dataIntact],
  timing: { recoverWithinMs: seconds(22) },
});
