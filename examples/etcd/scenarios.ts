import {
  at,
  chaos,
  kill,
  linearizable,
  none,
  partition,
  powerCycle,
  register,
  role,
  rto,
  seconds,
  twoPrimaries,
} from 'blackstart';
import { etcd } from './etcd.ts';

const common = {
  topology: etcd(),
  // A request that waits for an election longer than the deadline counts as failed.
  workloads: [register({ on: 'etcd', ratePerSecond: 50, deadlineMs: 500 })],
};
const sound = [linearizable, twoPrimaries.never];
/** Time for two elections, plus the request that a client is still waiting for. */
const within = rto.any.atMost(seconds(4));

export const etcdNone = chaos('etcd-none', {
  ...common,
  title: 'etcd runs without a fault',
  schedule: [at(seconds(1), none({ lasts: seconds(5) }), role('primary'))],
  expect: [rto.any.atMost(0), ...sound],
});

export const etcdKill = chaos('etcd-kill', {
  ...common,
  title: 'The etcd leader is killed',
  schedule: [at(seconds(1), kill({ downFor: seconds(8) }), role('primary'))],
  expect: [within, ...sound],
});

export const etcdPower = chaos('etcd-power', {
  ...common,
  title: 'The etcd leader loses power',
  schedule: [at(seconds(1), powerCycle({ offFor: seconds(8) }), role('primary'))],
  expect: [within, ...sound],
});

export const etcdCutOff = chaos('etcd-cut-off', {
  ...common,
  title: 'The etcd leader is partitioned from its peers',
  schedule: [at(seconds(1), partition({ lasts: seconds(8) }), role('primary'))],
  expect: [within, ...sound],
});
