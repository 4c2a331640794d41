/**
 * The control matrix: what is known to go wrong, and what is known not to, by other evidence than this
 * harness. One that does not see these is broken. Each cell is a test of a suite, which says by what measures
 * a red one is seen (suites/support/claims.ts); lib/harness/controls.test.ts holds the two against each other.
 * Nothing is run twice for it.
 */
export interface Control {
  readonly truth: string;
  /** Who says so, beside us. */
  readonly source: string;
  /** Must be seen. */
  readonly red: readonly Cell[];
  /** Must be seen not to happen. */
  readonly green: readonly Cell[];
  /** What of it is not shown here, and why. */
  readonly open?: string;
}

/** A scenario of a suite, or any other test. */
export type Cell = ScenarioCell | TestCell;

export interface ScenarioCell {
  /** Under suites/, without .test.ts. */
  readonly suite: string;
  /** By its name. */
  readonly scenario: string;
  /** Judged runs on the machine that it was developed on, until 2026-11-22: how many were red. */
  readonly seen: { readonly red: number; readonly of: number } | undefined;
}

export interface TestCell {
  /** What it does, and on what. */
  readonly shows: string;
  readonly file: string;
  /** The beginning of its name. */
  readonly test: string;
}

/** On real containers, in a suite. */
const cell = (suite: string, scenario: string, seen?: ScenarioCell['seen']): ScenarioCell => ({
  suite,
  scenario,
  seen,
});

/** A Ceph cluster of containers whose last copy is destroyed and declared lost, step by step. */
const lastCopyDestroyed = (test: string): TestCell => ({
  shows: test,
  file: 'lib/systems/ceph/copies.docker.test.ts',
  test,
});

/** One MariaDB a setting, whose machines lose power. */
const mariadbAlone = (test: string): TestCell => ({
  shows: `MariaDB with nosync ${test}`,
  file: 'lib/systems/galera/durability.docker.test.ts',
  test,
});

export const controls: readonly Control[] = [
  {
    truth: 'Galera that flushes at every commit or not: all nodes lose power within a second',
    source: 'MDEV-38974',
    red: [
      cell('galera-power', 'galera-flush-0-black-start'),
      cell('galera-power', 'galera-flush-2-black-start'),
    ],
    green: [
      cell('galera-power', 'galera-black-start', { red: 0, of: 5 }),
      cell('galera-power', 'galera-flush-0-power-cut', { red: 0, of: 4 }),
    ],
    open: 'The claims cut the power twice: a single cut spared every row in one run of some thirty, as a node had flushed in that moment.',
  },
  {
    truth:
      'A SIGKILL tells a commit that is not written from one that is; only a power cut tells one that is not flushed',
    source: 'https://mariadb.com/kb/en/innodb-system-variables/#innodb_flush_log_at_trx_commit',
    red: [
      cell('galera-power', 'galera-flush-0-all-killed'),
      cell('ledger', 'ledger-power-cut', { red: 15, of: 15 }),
    ],
    green: [
      cell('galera-power', 'galera-flush-2-all-killed'),
      cell('ledger', 'ledger-kill', { red: 0, of: 10 }),
      cell('ledger', 'ledger-flushed-power-cut', { red: 0, of: 9 }),
    ],
  },
  {
    truth:
      'A drive loses what it was not told to flush: with O_DIRECT alone, innodb_flush_method = nosync, or an ext4 without barriers',
    source: 'open(2), O_DIRECT; ext4(5), barrier',
    red: [
      cell('drives', 'ledger-direct'),
      cell('drives', 'ledger-no-barriers'),
      mariadbAlone('on a drive that loses its cache'),
    ],
    green: [
      cell('drives', 'ledger-direct-battery'),
      mariadbAlone('on a drive with a battery'),
      cell('night-drives', 'ledger-hundred-cuts'),
      cell('night-drives', 'ledger-hundred-cuts-battery'),
    ],
  },
  {
    truth:
      'Galera, nothing broken: a plain SELECT and then an UPDATE, under load on several nodes, loses updates',
    source: 'MDEV-38977',
    red: [cell('galera-unlocked', 'galera-unlocked', { red: 3, of: 3 })],
    green: [cell('galera', 'galera-transactions', { red: 0, of: 4 })],
    open: 'Chance decides whether two clients meet: with clients that did not think between reading and writing it was red in 4 of 9 runs.',
  },
  {
    truth: 'Two Galera nodes and no arbitrator: the one that is left has no majority',
    source: 'https://galeracluster.com/library/documentation/arbitrator.html',
    red: [cell('galera', 'galera-pair', { red: 3, of: 3 })],
    green: [cell('galera', 'galera-arbitrated', { red: 0, of: 5 })],
  },
  {
    truth:
      'A mirrored queue whose mirror is not synchronised, and ha-promote-on-failure = always: the leader is lost',
    source: 'https://www.rabbitmq.com/docs/3.13/ha (unsynchronised mirrors)',
    red: [cell('rabbitmq', 'rabbitmq-unsynchronised', { red: 4, of: 4 })],
    green: [
      cell('rabbitmq', 'rabbitmq-synchronised', { red: 0, of: 4 }),
      cell('rabbitmq', 'rabbitmq-quorum-loses-its-member'),
    ],
  },
  {
    truth:
      'A mirrored queue in a partition: with ignore there is a leader on each side, with autoheal one side is thrown away',
    source: 'https://www.rabbitmq.com/docs/partitions',
    red: [
      cell('rabbitmq-cuts', 'rabbitmq-ignore', { red: 3, of: 3 }),
      cell('rabbitmq-cuts', 'rabbitmq-autoheal', { red: 3, of: 3 }),
      // No partition in its own eyes: found here.
      cell('rabbitmq-cuts', 'rabbitmq-frozen', { red: 3, of: 3 }),
    ],
    green: [
      cell('rabbitmq-cuts', 'rabbitmq-quorum-cuts', { red: 1, of: 1 }),
      cell('rabbitmq-cuts', 'rabbitmq-mirrored-cuts', { red: 0, of: 1 }),
    ],
    open: 'The one red run of rabbitmq-quorum-cuts was a node that RabbitMQ 3.10 left away for good (docs/systems/rabbitmq.md): its return was late, and no message was lost. A frozen node pauses once in a while, by chance: such a run shows nothing, and is skipped.',
  },
  {
    truth: 'A queue on one node, and that node is lost',
    source: '2335 of 80385 notifications lost in OpenStack’s own report',
    red: [cell('rabbitmq', 'rabbitmq-plain', { red: 4, of: 4 })],
    green: [cell('rabbitmq', 'rabbitmq-mirrored', { red: 0, of: 4 })],
    open: 'Messages of a durable queue are back with their node: what is shown is that they are away. Messages that nobody kept on a disk are not asked for here.',
  },
  {
    truth:
      'A server of oslo.messaging that is silently cut off from one node of its broker stays deaf, though others are reachable',
    source:
      'oslo.messaging 14.0.3, AMQPListener.poll and Connection.consume; kombu 5.2.4, Connection.connect_timeout',
    red: [cell('messaging', 'messaging-deaf')],
    green: [cell('messaging', 'messaging-syn-retries')],
  },
  {
    truth:
      'A server of oslo.messaging whose durable queue is on one node is away for as long as that',
    source: 'https://github.com/rabbitmq/rabbitmq-server/issues/2454 (Neutron)',
    red: [cell('messaging', 'messaging-durable')],
    green: [cell('messaging', 'messaging-mirrored')],
  },
  {
    truth:
      'A node of RabbitMQ that went silent is missed after net_ticktime, and until then nobody can use what is on it',
    source: 'https://www.rabbitmq.com/docs/nettick',
    red: [cell('messaging', 'messaging-not-missed')],
    green: [cell('messaging', 'messaging-syn-retries')],
  },
  {
    truth:
      'A silent cut from its node of the broker makes nova-compute deaf, while the list of services still says "up"',
    source: 'Nova 26.2.2, service_down_time: the list goes by reports, and not by answers',
    red: [cell('openstack', 'openstack-deaf')],
    green: [cell('messaging', 'messaging-syn-retries')],
  },
  {
    truth:
      'Idle connections to a database address that has moved hold their service for as long as tcp_retries2 says',
    source:
      'https://docs.openstack.org/kolla-ansible/zed/reference/high-availability/haproxy-guide.html',
    red: [cell('openstack', 'openstack-idle-pools')],
    green: [cell('openstack', 'openstack-idle-pools-bounded')],
  },
  {
    truth: 'The servers of a host that is evacuated without a fence run twice',
    source:
      'Nova 26.2.2, ComputeManager.init_host: evacuated guests are destroyed at its next start',
    red: [cell('compute-host', 'openstack-unfenced')],
    green: [cell('openstack-hosts', 'openstack-fenced')],
  },
  {
    truth: 'An evacuated server keeps its volume, and loses a disk that was on its host',
    source: 'Nova 26.2.2, ComputeManager._do_rebuild_instance',
    red: [cell('openstack-hosts', 'openstack-masakari')],
    green: [cell('openstack-hosts', 'openstack-fenced')],
  },
  {
    truth: 'Keystone refuses a valid token whose Fernet key it never had, or has rotated away',
    source: 'Keystone 22, [fernet_tokens] key_repository and max_active_keys',
    red: [
      cell('openstack-keys', 'keystone-keys-differ'),
      cell('openstack-keys', 'keystone-keys-too-few'),
    ],
    green: [cell('openstack-keys', 'keystone-keys-enough')],
  },
  {
    truth:
      'Redis with Sentinel by default: a primary that is cut off together with clients loses what it acknowledges',
    source:
      'https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/ (56 % lost in a published test)',
    red: [cell('redis', 'redis-isolated', { red: 3, of: 3 })],
    green: [cell('redis', 'redis-min-replicas', { red: 0, of: 4 })],
  },
  {
    truth:
      'Two sentinels, quorum 1: the one that is left when the other goes with the primary elects nobody',
    source: 'https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/ (example 1)',
    red: [cell('redis', 'redis-two-sentinels', { red: 3, of: 3 })],
    green: [cell('redis', 'redis-power', { red: 0, of: 6 })],
  },
  {
    truth: 'Redis that does not flush first: the whole group loses power',
    source: 'https://redis.io/docs/latest/operate/oss_and_stack/management/persistence/',
    red: [cell('redis', 'redis-black-start', { red: 3, of: 3 })],
    green: [cell('redis', 'redis-power', { red: 0, of: 6 })],
  },
  {
    truth: 'Ceph: what one copy alone acknowledged is lost with that copy',
    source: 'https://docs.ceph.com/en/pacific/rados/operations/pools/ (min_size)',
    red: [lastCopyDestroyed('min_size 1: what one copy alone acknowledged is lost')],
    green: [
      lastCopyDestroyed('min_size 2: one copy alone acknowledges nothing'),
      cell('ceph', 'ceph-blackout', { red: 0, of: 1 }),
    ],
    open: 'No fault here destroys a disk, so that loss is shown on a real cluster with steps of its own, and not as a scenario with measures.',
  },
  {
    truth: 'keepalived whose VRRP is blocked, also in one direction: two hold one address',
    source: 'RFC 5798, 6.4: a backup that hears nothing takes over',
    red: [
      cell('edge', 'edge-split-brain', { red: 5, of: 5 }),
      // A keepalived that is killed, not stopped, leaves its address behind: found here.
      cell('edge', 'edge-kill', { red: 5, of: 5 }),
    ],
    green: [cell('edge', 'edge-losses', { red: 0, of: 5 })],
  },
  {
    truth: 'HAProxy without check: a share of requests goes wrong for as long as a server is away',
    source: 'https://docs.haproxy.org/2.6/configuration.html#5.2-check',
    red: [cell('edge', 'edge-unchecked', { red: 6, of: 6 })],
    green: [cell('edge', 'edge-checked', { red: 0, of: 6 })],
  },
  {
    truth:
      'Clients of a cache that keep asking a dead host stall, and such as take it back see old values',
    source: 'https://pymemcache.readthedocs.io/ (HashClient)',
    red: [cell('memcached', 'memcached-keeps-dead-hosts'), cell('memcached', 'memcached-returns')],
    green: [cell('memcached', 'memcached-losses', { red: 0, of: 1 })],
  },
  {
    truth: 'Any fault that is not done: the verdict is unknown, as it is not proven',
    source: 'this project’s design',
    red: [
      {
        shows: 'every fault, in memory',
        file: 'lib/memory/pipeline.test.ts',
        test: '%s is not proven where it does nothing',
      },
    ],
    green: [cell('ledger', 'ledger-everything', { red: 1, of: 9 })],
    open: 'The one red run of ledger-everything had lost writes: it was of an early day of development.',
  },
  {
    truth: 'Pacemaker without fencing runs a service twice, and damages a shared disk',
    source: 'pacemaker-schedulerd(7), stonith-enabled',
    red: [
      cell('pacemaker-unfenced', 'pacemaker-mounted-twice'),
      cell('pacemaker-unfenced', 'pacemaker-thaws'),
      cell('pacemaker', 'pacemaker-corosync-dies'),
      cell('pacemaker-quorum', 'pacemaker-slow-stop'),
      cell('pacemaker-quorum', 'pacemaker-ignores-quorum'),
    ],
    green: [
      cell('pacemaker-storage', 'pacemaker-database'),
      cell('pacemaker-storage', 'pacemaker-nfs'),
      cell('pacemaker-quorum', 'pacemaker-seven'),
    ],
  },
  {
    truth:
      'Two Pacemaker nodes shoot each other without a delay, and again and again without wait_for_all',
    source: 'pacemaker-fenced(7), pcmk_delay_base; votequorum(5)',
    red: [
      cell('pacemaker-fencing', 'pacemaker-fence-race'),
      cell('pacemaker', 'pacemaker-fence-loop'),
    ],
    green: [
      cell('pacemaker-storage', 'pacemaker-database'),
      cell('pacemaker', 'pacemaker-one-returns'),
    ],
  },
  {
    truth:
      'Pacemaker recovers only what it can fence and what it monitors, and a late monitor is a failure',
    source: 'Pacemaker Explained 2.1',
    red: [
      cell('pacemaker-fencing', 'pacemaker-no-switch'),
      cell('pacemaker', 'pacemaker-unmonitored'),
      cell('pacemaker', 'pacemaker-strict-monitor'),
    ],
    green: [cell('pacemaker-sizes', 'pacemaker-of-3')],
  },
  {
    truth: 'The agent rabbitmq-cluster empties the data directory at each start',
    source: 'resource-agents 4.12.0, heartbeat/rabbitmq-cluster',
    red: [cell('pacemaker-broker', 'pacemaker-broker')],
    green: [],
    open: 'The agent has no setting that keeps messages.',
  },
  {
    truth:
      'A Galera node that can’t keep up stops all writers by flow control, and is not evicted; one that can’t apply a row is voted out',
    source: 'Galera Cluster documentation: flow control, inconsistency voting',
    red: [cell('night-galera', 'galera-long-stall'), cell('night-galera', 'galera-disk-full')],
    green: [cell('night-galera', 'galera-half-ill'), cell('night-galera', 'galera-disk-fails')],
  },
  {
    truth:
      'A mirrored queue confirms when every mirror has a message, a quorum queue when a majority has',
    source: 'https://www.rabbitmq.com/docs/confirms',
    red: [cell('night-rabbitmq', 'rabbitmq-long-stall')],
    green: [
      cell('night-rabbitmq', 'rabbitmq-quorum-stall'),
      cell('night-rabbitmq', 'rabbitmq-half-ill'),
    ],
  },
  {
    truth:
      'A broker at its memory mark blocks publishers, and the log of quorum queues may take it there',
    source: 'https://www.rabbitmq.com/docs/quorum-queues (resource use)',
    red: [cell('night-rabbitmq', 'rabbitmq-memory-mark')],
    green: [cell('night-rabbitmq', 'rabbitmq-small-log')],
  },
  {
    truth: 'A Redis primary that was replaced while it hung is a primary until a sentinel tells it',
    source: 'https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/',
    red: [cell('night-redis', 'redis-long-stall')],
    green: [cell('night-redis', 'redis-half-ill')],
  },
  {
    truth: 'Ceph acknowledges a write when every OSD that is up has it',
    source: 'https://docs.ceph.com/en/pacific/architecture/',
    red: [cell('night-ceph', 'ceph-long-stall')],
    green: [cell('night-ceph', 'ceph-disk-fails'), cell('night-ceph', 'ceph-half-ill')],
  },
  {
    truth: 'A Keystone judges the age of a token by its own clock',
    source: 'Keystone 22, [token] expiration',
    red: [cell('night-keystone', 'keystone-clock-far-ahead')],
    green: [cell('night-keystone', 'keystone-clock-ahead')],
  },
  {
    truth:
      'A connection from an address that has gone hangs until tcp_retries2 ends it; an idle one to an address that has moved fails when it is used',
    source: 'tcp(7)',
    red: [cell('night-edge', 'edge-virtual-source'), cell('night-edge', 'edge-idle-pool')],
    green: [cell('night-edge', 'edge-few-retries'), cell('night-edge', 'edge-own-source')],
  },
  {
    truth: 'The nodes that are left must take the connections of a lost one',
    source: 'MariaDB, max_connections',
    red: [cell('night-galera', 'galera-storm-refused')],
    green: [cell('night-galera', 'galera-storm'), cell('night-edge', 'edge-storm')],
  },
];
