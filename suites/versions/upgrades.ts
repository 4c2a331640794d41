import {
  afterPrevious,
  afterRecovery,
  all,
  at,
  ceph,
  cephNodes,
  chaos,
  edge,
  exec,
  fixtureFolder,
  galera,
  kill,
  longestOutage,
  machine,
  named,
  noPhantoms,
  nothingCorrupt,
  nothingLost,
  objects,
  ofFault,
  queue,
  rabbitmq,
  redisSentinel,
  requests,
  role,
  rto,
  seconds,
  set,
  twoPrimaries,
  upgrade,
} from '../../lib/index.ts';
import { dataIntact } from '../support/assertions.ts';
import { load, messages, messagesIntact, timing } from '../support/rabbitmq.ts';

export const galeraUpgrade = chaos('galera-upgrade', {
  title:
    'MariaDB is upgraded from 10.11 to 11.8, and an old node is killed while the versions are mixed',
  topology: galera(),
  workloads: [set({ ratePerSecond: 50 })],
  schedule: [
    at(0, upgrade({ to: '11.8' }), machine(3)),
    afterRecovery(kill({ downFor: seconds(2) }), machine(1)),
    afterRecovery(upgrade({ to: '11.8' }), all()),
  ],
  expect: [longestOutage.atMost(seconds(15)), ...dataIntact, twoPrimaries.never],
  timing,
});

const quorumQueues = { version: '3.13', queue: 'quorum' } as const;

export const rabbitmqUpgrade = chaos('rabbitmq-upgrade', {
  title: 'RabbitMQ is upgraded from 3.13 to 4.2, with its feature flags enabled',
  topology: rabbitmq(quorumQueues),
  workloads: [messages],
  schedule: [at(0, upgrade({ to: '4.2' }), all())],
  expect: [longestOutage.atMost(seconds(15)), ...messagesIntact],
  timing,
});

/** Expected to fail: 4.2 requires a feature flag that the cluster has not enabled. */
export const rabbitmqUpgradeWithoutFlags = chaos('rabbitmq-upgrade-without-flags', {
  ...rabbitmqUpgrade,
  title: 'One RabbitMQ node is upgraded from 3.13 to 4.2, although a required feature flag is off',
  topology: rabbitmq({
    ...quorumQueues,
    withoutFeatureFlags: ['message_containers', 'message_containers_deaths_v2'],
  }),
  schedule: [at(0, upgrade({ to: '4.2' }), named('rabbitmq-3'))],
  expect: [longestOutage.atMost(seconds(15)), rto.redundancy.atMost(seconds(20))],
  timing: { ...timing, recoverWithinMs: seconds(20) },
});

/**
 * Moves all messages with a shovel, which declares its target as a quorum queue, and then deletes the source.
 * A quorum queue reports its length only every 5 s.
 */
const move = (from: string, to: string): string => `
rabbitmqctl set_parameter shovel move '{"src-uri": "amqp://", "src-queue": "${from}", "src-delete-after": "queue-length",
  "dest-uri": "amqp://", "dest-queue": "${to}", "dest-queue-args": {"x-queue-type": "quorum"}}'
while rabbitmqctl list_parameters | grep -q move; do sleep 1; done
until rabbitmqctl list_queues name messages | grep -Px '${from}\\t0'; do sleep 1; done
rabbitmqctl delete_queue ${from}`;

const slow = { withinMs: seconds(120) };

export const rabbitmqToQuorumQueues = chaos('rabbitmq-to-quorum-queues', {
  title: 'A mirrored queue with a backlog is migrated to a quorum queue of the same name',
  topology: rabbitmq(),
  // The consumers fall behind, so the queue has messages to move.
  workloads: [queue({ ...load, receiveEvery: 30 })],
  setup: [
    { step: exec({ command: 'rabbitmq-plugins enable rabbitmq_shovel' }), target: machine(1) },
  ],
  schedule: [
    at(
      seconds(3),
      exec({
        command: 'rabbitmqctl suspend_listeners\nrabbitmqctl close_all_connections migration',
      }),
      all(),
    ),
    afterPrevious(exec({ command: move('messages', 'parked'), ...slow }), machine(1)),
    afterPrevious(
      exec({ command: `rabbitmqctl clear_policy mirrored${move('parked', 'messages')}`, ...slow }),
      machine(1),
    ),
    afterPrevious(
      exec({
        command:
          "until rabbitmqctl list_queues name type messages | grep -P '^messages\\tquorum\\t[1-9]'; do sleep 1; done",
        ...slow,
      }),
      machine(1),
    ),
    afterPrevious(exec({ command: 'rabbitmqctl resume_listeners' }), all()),
  ],
  expect: [nothingLost, noPhantoms, ofFault(5, rto.all.atMost(seconds(20)))],
  timing,
});

const durableRedis = redisSentinel({ overlays: [fixtureFolder('variants/redis-fsync-always')] });

export const redisToValkey = chaos('redis-to-valkey', {
  title: 'Redis 7.0 is replaced by Valkey 9, the replicas first',
  topology: durableRedis,
  workloads: [set({ on: 'redis', ratePerSecond: 50 })],
  schedule: [at(0, upgrade({ to: 'valkey-9' }), all())],
  expect: [longestOutage.atMost(seconds(10)), ...dataIntact],
  timing,
});

/** Expected to fail: Redis 7.0 cannot read the files that Valkey 9 has written. */
export const valkeyRollback = chaos('valkey-rollback', {
  ...redisToValkey,
  title: 'A replica is upgraded to Valkey 9, rewrites its files, and is rolled back to Redis 7.0',
  schedule: [
    at(0, upgrade({ to: 'valkey-9' }), machine(3)),
    afterPrevious(
      exec({
        command:
          'redis-cli -e bgrewriteaof\nuntil redis-cli info | grep -q aof_rewrite_in_progress:0; do sleep 0.1; done',
      }),
      { ...machine(3), service: 'redis' },
    ),
    afterPrevious(upgrade({ to: 'previous' }), machine(3)),
  ],
  expect: [longestOutage.atMost(seconds(10))],
  timing: { ...timing, recoverWithinMs: seconds(5) },
});

export const haproxyUpgrade = chaos('haproxy-upgrade', {
  title: 'HAProxy is upgraded from 2.6 to 3.0 with keepalived, and the VRRP master is rolled back',
  topology: edge({ preempt: false }),
  workloads: [requests({ ratePerSecond: 50 })],
  schedule: [
    at(0, upgrade({ to: '3.0' }), all()),
    afterRecovery(upgrade({ to: 'previous' }), role('primary')),
  ],
  expect: [longestOutage.atMost(seconds(5))],
  timing,
});

export const cephUpgrade = chaos('ceph-upgrade', {
  title: 'Ceph is upgraded from 16 to 18: monitors, managers, and then OSDs',
  topology: ceph(),
  workloads: [objects({ ratePerSecond: 20 })],
  schedule: [
    at(0, upgrade({ to: '18' }), cephNodes()),
    afterPrevious(exec({ command: 'ceph osd require-osd-release reef' }), {
      ...machine(1),
      service: 'mon',
    }),
  ],
  expect: [longestOutage.atMost(seconds(30)), nothingLost, nothingCorrupt],
});

export const rabbitmqMixed = chaos('rabbitmq-mixed', {
  title:
    'One RabbitMQ 4.1 node is upgraded to 4.2, and the leader is killed while the versions are mixed',
  topology: rabbitmq({ version: '4.1' }),
  workloads: [messages],
  schedule: [
    at(0, upgrade({ to: '4.2' }), role('replica')),
    afterRecovery(kill({ downFor: seconds(2) }), role('primary')),
  ],
  expect: [longestOutage.atMost(seconds(15)), ...messagesIntact],
  timing,
});
