import {
  all,
  at,
  type ControlPlaneOptions,
  chaos,
  controlPlane,
  deaf,
  fixtureFolder,
  images,
  logins,
  longestOutage,
  named,
  noDuplicates,
  noPhantoms,
  nothingLost,
  ofSystem,
  partition,
  pause,
  ports,
  powerCycle,
  restart,
  role,
  rto,
  seconds,
  servers,
  service,
  staggered,
  stop,
  volumes,
} from '../../lib/index.ts';

/**
 * The everyday user load. The stability window must be longer than an order may take, because a
 * backlog completes all at once.
 */
const users = {
  workloads: [
    servers(),
    volumes(),
    ports(),
    images(),
    logins({ ratePerSecond: 0.25, clients: 1, deadlineMs: seconds(5) }),
  ],
  timing: {
    steadyMs: seconds(1),
    steadyWithinMs: seconds(60),
    stabilityMs: seconds(15),
    recoverWithinMs: seconds(120),
    observeEveryMs: 500,
  },
};

const cloud = { services: 'all', profile: 'hardened' } as const;

/**
 * With kernels that time out a silent peer quickly: a new connection after 3 s, an open one after
 * 13 s.
 */
const prompt = controlPlane({ ...cloud, synRetries: 1, tcpRetries2: 5 });

/**
 * A silent connection is closed after 10 to 25 s, and the next broker node is reached a few seconds
 * later.
 */
const DEAF_MS = seconds(45);

/**
 * After that, a lost call waits 60 s for its reply (rpc_response_timeout), and blocks the request
 * that made it.
 */
const DOWN_MS = DEAF_MS + seconds(60);

const noExtraResources = [noPhantoms, noDuplicates];

/**
 * What users expect of a cloud. OpenStack does not meet this for orders whose messages are lost
 * with a node.
 */
const cloudAssertions = [
  rto.all.atMost(DOWN_MS),
  longestOutage.atMost(DOWN_MS),
  deaf.atMost(DEAF_MS),
  nothingLost,
  ...noExtraResources,
];

const vrrpMaster = role('primary', { of: 'edge' });

/** `control-plane-power` with all services. */
export const controlPlanePowerServices = chaos('control-plane-power-services', {
  ...users,
  title: 'The controller that owns the virtual IPs of a full OpenStack loses power for 20 s',
  topology: prompt,
  schedule: [at(0, powerCycle({ offFor: seconds(20) }), vrrpMaster)],
  expect: cloudAssertions,
});

const itsBroker = named('compute-1.broker');

export const openstackBrokerSilent = chaos('openstack-broker-silent', {
  ...users,
  title: 'The broker node that a compute host uses hangs for 30 s',
  topology: prompt,
  schedule: [at(0, pause({ lasts: seconds(30) }), service('rabbitmq', itsBroker))],
  expect: cloudAssertions,
});

export const openstackBrokerRestart = chaos('openstack-broker-restart', {
  ...users,
  title: 'All broker nodes are restarted at once',
  topology: prompt,
  schedule: [at(0, restart(), service('rabbitmq', all({ of: 'rabbitmq' })))],
  expect: cloudAssertions,
});

/**
 * Imitates a deployment tool that continues when a container runs, without waiting for its service
 * to respond.
 */
export const openstackHastyRestart = chaos('openstack-hasty-restart', {
  ...users,
  title:
    'The broker and then Nova are restarted machine by machine, without waiting for each to be ready',
  topology: prompt,
  schedule: ['rabbitmq', 'nova-conductor', 'nova-scheduler', 'nova-api'].map((name, turn) =>
    at(seconds(6 * turn), restart(), staggered(service(name, all({ of: name })), seconds(2))),
  ),
  expect: cloudAssertions,
});

/** Expected to fail: `messaging-deaf` with nova-compute. */
export const openstackDeaf = chaos('openstack-deaf', {
  ...users,
  title: 'A compute host is silently partitioned from its broker node for 70 s',
  topology: controlPlane(cloud),
  workloads: [servers()],
  schedule: [
    at(
      0,
      partition({
        lasts: seconds(70),
        shape: 'custom',
        cuts: 'compute-1 <> compute-1.broker',
        arp: 'passes',
      }),
      named('compute-1'),
    ),
  ],
  expect: [ofSystem('nova-compute', deaf.atMost(DEAF_MS)), ...noExtraResources],
});

const withOldConnections = {
  services: 'all',
  overlays: { openstack: [fixtureFolder('variants/openstack-old-connections')] },
} satisfies ControlPlaneOptions;

/**
 * Expected to fail. A connection opened on the VRRP master has the virtual IP as its source. After
 * the virtual IP has moved, the connection cannot even be reset, and its next query waits for
 * tcp_retries2: 15 minutes.
 */
export const openstackIdlePools = chaos('openstack-idle-pools', {
  ...users,
  title: 'The database virtual IP moves while services have idle connections to it',
  topology: controlPlane(withOldConnections),
  timing: { ...users.timing, recoverWithinMs: seconds(90) },
  schedule: [at(0, stop({ downFor: seconds(5) }), service('keepalived', vrrpMaster))],
  expect: [ofSystem('nova-api', rto.redundancy.atMost(seconds(75))), ...noExtraResources],
});

export const openstackIdlePoolsBounded = chaos('openstack-idle-pools-bounded', {
  ...openstackIdlePools,
  title:
    'The database virtual IP moves while services have idle connections, which the kernel times out after 3 s',
  topology: controlPlane({ ...withOldConnections, tcpRetries2: 3 }),
});
