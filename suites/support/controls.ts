/**
 * The control matrix: failures and non-failures that are known from sources other than this
 * harness. A harness that does not reproduce them is broken. Each cell refers to an existing test,
 * so nothing runs twice. A test that is expected to fail names the measures that must fail
 * (suites/support/scenario-test.ts). lib/run/controls.test.ts checks the matrix against the tests.
 */
export interface Control {
  readonly truth: string;
  /** The independent source. */
  readonly source: string;
  /** The tests that must reproduce the failure. */
  readonly red: readonly Cell[];
  /** The tests that must show that it does not happen. */
  readonly green: readonly Cell[];
  /** The limits of these tests, and their reasons. */
  readonly open?: string;
}

/** A scenario of a suite, or any other test. */
export type Cell = ScenarioCell | TestCell;

export interface ScenarioCell {
  /** Under suites/, without .test.ts. */
  readonly suite: string;
  /** The scenario's name. */
  readonly scenario: string;
}

export interface TestCell {
  /** What the test does, and on which system. */
  readonly shows: string;
  readonly file: string;
  /** The start of the test's name. */
  readonly test: string;
}

/** A scenario of a suite, on real containers. */
const cell = (suite: string, scenario: string): ScenarioCell => ({ suite, scenario });

/** A test that destroys the last copy in a real Ceph cluster and declares it lost, step by step. */
const lastCopyDestroyed = (test: string): TestCell => ({
  shows: test,
  file: 'lib/clusters/built-in/ceph/min-size.docker.test.ts',
  test,
});

/** A test that cuts the power of one MariaDB for each setting. */
const mariadbAlone = (test: string): TestCell => ({
  shows: `MariaDB with nosync, ${test}`,
  file: 'lib/clusters/built-in/galera/durability.docker.test.ts',
  test,
});

export const controls: readonly Control[] = [
  {
    truth:
      'Galera loses acknowledged rows if all nodes lose power within a second, unless it flushes at every commit',
    source: 'MDEV-38974',
    red: [
      cell('galera/power', 'galera-flush-0-black-start'),
      cell('galera/power', 'galera-flush-2-black-start'),
    ],
    green: [
      cell('galera/power', 'galera-black-start'),
      cell('galera/power', 'galera-flush-0-power-cut'),
    ],
    open: 'The scenarios cut the power twice. An estimated one cut in thirty loses no row, because a node has just flushed.',
  },
  {
    truth:
      'A SIGKILL loses commits that were not written. Only a power cut also loses commits that were written but not flushed',
    source: 'https://mariadb.com/kb/en/innodb-system-variables/#innodb_flush_log_at_trx_commit',
    red: [
      cell('galera/power', 'galera-flush-0-all-killed'),
      cell('ledger/basic', 'ledger-power-cut'),
    ],
    green: [
      cell('galera/power', 'galera-flush-2-all-killed'),
      cell('ledger/basic', 'ledger-kill'),
      cell('ledger/basic', 'ledger-flushed-power-cut'),
    ],
  },
  {
    truth:
      'A drive loses data that was not flushed: with O_DIRECT alone, innodb_flush_method = nosync, or ext4 without barriers',
    source: 'open(2), O_DIRECT; ext4(5), barrier',
    red: [
      cell('ledger/drives', 'ledger-direct'),
      cell('ledger/drives', 'ledger-no-barriers'),
      mariadbAlone('with a volatile drive cache'),
    ],
    green: [
      cell('ledger/drives', 'ledger-direct-battery'),
      mariadbAlone('with a battery-backed drive cache'),
      cell('ledger/nightly', 'ledger-hundred-cuts'),
      cell('ledger/nightly', 'ledger-hundred-cuts-battery'),
    ],
  },
  {
    truth:
      'Even without a fault, Galera loses updates if clients on several nodes run a plain SELECT and then an UPDATE',
    source: 'MDEV-38977',
    red: [cell('galera/unlocked', 'galera-unlocked')],
    green: [cell('galera/basic', 'galera-transactions')],
    open: 'Whether two clients conflict is random. To make it likely, the clients pause between reading and writing.',
  },
  {
    truth: 'With two Galera nodes and no arbitrator, the surviving node has no quorum',
    source: 'https://galeracluster.com/library/documentation/arbitrator.html',
    red: [cell('galera/basic', 'galera-pair')],
    green: [cell('galera/basic', 'galera-arbitrated')],
  },
  {
    truth:
      'A mirrored queue with an unsynchronised mirror and ha-promote-on-failure = always loses messages with its leader',
    source: 'https://www.rabbitmq.com/docs/3.13/ha (unsynchronised mirrors)',
    red: [cell('rabbitmq/basic', 'rabbitmq-unsynchronised')],
    green: [
      cell('rabbitmq/basic', 'rabbitmq-synchronised'),
      cell('rabbitmq/basic', 'rabbitmq-quorum-loses-its-member'),
    ],
  },
  {
    truth:
      'A partitioned mirrored queue has a leader on each side with ignore, and discards one side with autoheal',
    source: 'https://www.rabbitmq.com/docs/partitions',
    red: [
      cell('rabbitmq/partitions', 'rabbitmq-ignore'),
      cell('rabbitmq/partitions', 'rabbitmq-autoheal'),
      // The paused node does not detect a partition. This harness found this case.
      cell('rabbitmq/partitions', 'rabbitmq-frozen'),
      cell('rabbitmq/partitions', 'rabbitmq-late-pause'),
    ],
    green: [
      cell('rabbitmq/partitions', 'rabbitmq-quorum-cuts'),
      cell('rabbitmq/partitions', 'rabbitmq-mirrored-cuts'),
    ],
    open: 'A frozen node occasionally detects the partition and pauses itself. The test names that outcome, with its limits.',
  },
  {
    truth: 'A queue on a single node is unavailable when that node is lost',
    source: '2335 of 80385 notifications lost in OpenStack’s own report',
    red: [cell('rabbitmq/basic', 'rabbitmq-plain')],
    green: [cell('rabbitmq/basic', 'rabbitmq-mirrored')],
    open: 'The messages of a durable queue return with their node, so the scenario shows only that they are unavailable. Transient messages are not tested.',
  },
  {
    truth:
      'An oslo.messaging server that is silently partitioned from its broker node stays unresponsive, although other nodes are reachable',
    source:
      'oslo.messaging 14.0.3, AMQPListener.poll and Connection.consume; kombu 5.2.4, Connection.connect_timeout',
    red: [cell('messaging/basic', 'messaging-deaf')],
    green: [cell('messaging/basic', 'messaging-syn-retries')],
  },
  {
    truth:
      'An oslo.messaging server whose durable queue is on one node is unavailable for as long as that node is down',
    source: 'https://github.com/rabbitmq/rabbitmq-server/issues/2454 (Neutron)',
    red: [cell('messaging/queues', 'messaging-durable')],
    green: [cell('messaging/queues', 'messaging-mirrored')],
  },
  {
    truth:
      'A silent RabbitMQ node is detected after net_ticktime, and its queues are unusable until then',
    source: 'https://www.rabbitmq.com/docs/nettick',
    red: [cell('messaging/basic', 'messaging-not-missed')],
    green: [cell('messaging/basic', 'messaging-syn-retries')],
  },
  {
    truth:
      'A silent partition from its broker node makes nova-compute unresponsive, while the service list still shows "up"',
    source:
      'Nova 26.2.2, service_down_time: the list is based on state reports, not on RPC replies',
    red: [cell('openstack/deaf', 'openstack-deaf')],
    green: [cell('messaging/basic', 'messaging-syn-retries')],
  },
  {
    truth:
      'Idle connections to a database virtual IP that has moved block their service until tcp_retries2 ends them',
    source:
      'https://docs.openstack.org/kolla-ansible/zed/reference/high-availability/haproxy-guide.html',
    red: [cell('openstack/connections', 'openstack-idle-pools')],
    green: [cell('openstack/tcp-retries', 'openstack-idle-pools-bounded')],
  },
  {
    truth: 'The servers of a host that is evacuated without fencing run twice',
    source:
      'Nova 26.2.2, ComputeManager.init_host: evacuated guests are destroyed at its next start',
    red: [cell('control-plane/compute-host', 'openstack-unfenced')],
    green: [cell('openstack/hosts', 'openstack-fenced')],
  },
  {
    truth: 'An evacuated server keeps its volume, and loses a disk that was on its host',
    source: 'Nova 26.2.2, ComputeManager._do_rebuild_instance',
    red: [cell('openstack/hosts', 'openstack-masakari')],
    green: [cell('openstack/hosts', 'openstack-fenced')],
  },
  {
    truth: 'Keystone rejects a valid token if it never had the Fernet key, or has rotated it out',
    source: 'Keystone 22, [fernet_tokens] key_repository and max_active_keys',
    red: [
      cell('openstack/keys', 'keystone-keys-differ'),
      cell('openstack/keys', 'keystone-keys-too-few'),
    ],
    green: [cell('openstack/keys', 'keystone-keys-enough')],
  },
  {
    truth:
      'With the default settings, a Redis primary that is partitioned together with clients loses acknowledged writes',
    source:
      'https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/ (56 % lost in a published test)',
    red: [cell('redis/basic', 'redis-isolated')],
    green: [cell('redis/basic', 'redis-min-replicas')],
  },
  {
    truth:
      'With two sentinels and quorum 1, the surviving sentinel cannot fail over if the other is lost with the primary',
    source: 'https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/ (example 1)',
    red: [cell('redis/basic', 'redis-two-sentinels')],
    green: [cell('redis/basic', 'redis-power')],
  },
  {
    truth:
      'Redis that does not flush before acknowledging loses writes if the whole group loses power',
    source: 'https://redis.io/docs/latest/operate/oss_and_stack/management/persistence/',
    red: [cell('redis/basic', 'redis-black-start')],
    green: [cell('redis/basic', 'redis-power')],
  },
  {
    truth: 'Ceph loses writes that only one copy acknowledged if that copy is lost',
    source: 'https://docs.ceph.com/en/pacific/rados/operations/pools/ (min_size)',
    red: [lastCopyDestroyed('min_size 1: writes acknowledged by a single copy are lost')],
    green: [
      lastCopyDestroyed('min_size 2: a single copy acknowledges no write'),
      cell('ceph/basic', 'ceph-blackout'),
    ],
  },
  {
    truth:
      'If VRRP is blocked, even in one direction, two keepalived nodes own the same virtual IP',
    source: 'RFC 5798, 6.4: a backup that receives no advertisements takes over',
    red: [
      cell('edge/basic', 'edge-split-brain'),
      // A killed keepalived leaves its virtual IP configured. This harness found this case.
      cell('edge/basic', 'edge-kill'),
    ],
    green: [cell('edge/basic', 'edge-losses')],
  },
  {
    truth: 'Without check, HAProxy fails a share of the requests for as long as a server is down',
    source: 'https://docs.haproxy.org/2.6/configuration.html#5.2-check',
    red: [cell('edge/basic', 'edge-unchecked')],
    green: [cell('edge/basic', 'edge-checked')],
  },
  {
    truth:
      'Cache clients stall if they keep using a dead host, and read stale values if they use it again after a partition',
    source: 'https://pymemcache.readthedocs.io/ (HashClient)',
    red: [
      cell('memcached/basic', 'memcached-keeps-dead-hosts'),
      cell('memcached/basic', 'memcached-returns'),
    ],
    green: [cell('memcached/basic', 'memcached-losses')],
  },
  {
    truth: 'If a fault has no effect, it is not proven and the verdict is unknown',
    source: 'this project’s design',
    red: [
      {
        shows: 'every fault, in memory',
        file: 'lib/testing/simulated/pipeline.test.ts',
        test: '%s is not proven if it has no effect',
      },
    ],
    green: [cell('ledger/basic', 'ledger-everything')],
  },
  {
    truth: 'Pacemaker without fencing runs a service twice, and damages a shared disk',
    source: 'pacemaker-schedulerd(7), stonith-enabled',
    red: [
      cell('pacemaker/unfenced', 'pacemaker-mounted-twice'),
      cell('pacemaker/unfenced', 'pacemaker-thaws'),
      cell('pacemaker/basic', 'pacemaker-corosync-dies'),
      cell('pacemaker/quorum', 'pacemaker-slow-stop'),
      cell('pacemaker/quorum', 'pacemaker-ignores-quorum'),
    ],
    green: [
      cell('pacemaker/storage', 'pacemaker-database'),
      cell('pacemaker/storage', 'pacemaker-nfs'),
      cell('pacemaker/quorum', 'pacemaker-seven'),
    ],
  },
  {
    truth:
      'Two Pacemaker nodes fence each other without a fencing delay, and do so in a loop without wait_for_all',
    source: 'pacemaker-fenced(7), pcmk_delay_base; votequorum(5)',
    red: [
      cell('pacemaker/fencing', 'pacemaker-fence-race'),
      cell('pacemaker/basic', 'pacemaker-fence-loop'),
    ],
    green: [
      cell('pacemaker/storage', 'pacemaker-database'),
      cell('pacemaker/basic', 'pacemaker-one-returns'),
    ],
  },
  {
    truth:
      'Pacemaker recovers only what it can fence and monitor, and treats a monitor timeout as a failure',
    source: 'Pacemaker Explained 2.1',
    red: [
      cell('pacemaker/fencing', 'pacemaker-no-switch'),
      cell('pacemaker/basic', 'pacemaker-unmonitored'),
      cell('pacemaker/basic', 'pacemaker-strict-monitor'),
    ],
    green: [cell('pacemaker/sizes', 'pacemaker-of-3')],
  },
  {
    truth: 'The agent rabbitmq-cluster empties the data directory at each start',
    source: 'resource-agents 4.12.0, heartbeat/rabbitmq-cluster',
    red: [cell('pacemaker/broker', 'pacemaker-broker')],
    green: [],
    open: 'The agent has no setting that keeps messages.',
  },
  {
    truth:
      'A Galera node that cannot keep up blocks all writers through flow control and is not evicted. A node that cannot apply a row is voted out',
    source: 'Galera Cluster documentation: flow control, inconsistency voting',
    red: [cell('galera/nightly', 'galera-long-stall'), cell('galera/nightly', 'galera-disk-full')],
    green: [cell('galera/nightly', 'galera-half-ill'), cell('galera/nightly', 'galera-disk-fails')],
  },
  {
    truth:
      'A mirrored queue confirms when every mirror has a message, a quorum queue when a majority has',
    source: 'https://www.rabbitmq.com/docs/confirms',
    red: [cell('rabbitmq/nightly', 'rabbitmq-long-stall')],
    green: [
      cell('rabbitmq/nightly', 'rabbitmq-quorum-stall'),
      cell('rabbitmq/nightly', 'rabbitmq-half-ill'),
    ],
  },
  {
    truth:
      'A broker at its memory high watermark blocks publishers, and the log of quorum queues can push it there',
    source: 'https://www.rabbitmq.com/docs/quorum-queues (resource use)',
    red: [cell('rabbitmq/memory', 'rabbitmq-memory-mark')],
    green: [cell('rabbitmq/memory', 'rabbitmq-small-log')],
  },
  {
    truth:
      'A Redis primary that was replaced while it hung stays a primary until a sentinel reconfigures it',
    source: 'https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/',
    red: [cell('redis/nightly', 'redis-long-stall')],
    green: [cell('redis/nightly', 'redis-half-ill')],
  },
  {
    truth: 'Ceph acknowledges a write when every OSD that is up has it',
    source: 'https://docs.ceph.com/en/pacific/architecture/',
    red: [cell('ceph/nightly', 'ceph-long-stall')],
    green: [cell('ceph/nightly', 'ceph-disk-fails'), cell('ceph/nightly', 'ceph-half-ill')],
  },
  {
    truth: 'Keystone checks the age of a token against its own clock',
    source: 'Keystone 22, [token] expiration',
    red: [cell('keystone/nightly', 'keystone-clock-far-ahead')],
    green: [cell('keystone/nightly', 'keystone-clock-ahead')],
  },
  {
    truth:
      'A connection from a removed virtual IP hangs until tcp_retries2 ends it. An idle connection to a moved virtual IP fails at its next use',
    source: 'tcp(7)',
    red: [cell('edge/nightly', 'edge-virtual-source'), cell('edge/nightly', 'edge-idle-pool')],
    green: [cell('edge/nightly', 'edge-few-retries'), cell('edge/nightly', 'edge-own-source')],
  },
  {
    truth: 'The surviving nodes must have room for the connections of a lost node',
    source: 'MariaDB, max_connections',
    red: [cell('galera/nightly', 'galera-storm-refused')],
    green: [cell('galera/nightly', 'galera-storm'), cell('edge/nightly', 'edge-storm')],
  },
];
