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
} from '../lib/index.ts';

/** What users do all day. A recovery must last longer than an order may take: a backlog is worked off at once. */
const users = {
  workloads: [
    servers(),
    volumes(),
    ports(),
    images(),
    logins({ ratePerSecond: 0.25, lanes: 1, deadlineMs: seconds(5) }),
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

/** With kernels that give a silent peer up: a new connection after 3 s, an open one after 13 s. */
const prompt = controlPlane({ ...cloud, synRetries: 1, tcpRetries2: 5 });

/** A silent connection is given up after 10 to 25 s, and the next node of the broker reached some seconds later. */
const DEAF_MS = seconds(45);

/** Then a call that was lost waits for its answer for 60 s (rpc_response_timeout), and holds up whoever waits for it. */
const AWAY_MS = DEAF_MS + seconds(60);

const nothingStrange = [noPhantoms, noDuplicates];

/** What a cloud owes its users. OpenStack does not keep it for orders whose messages are lost with a node. */
const owed = [
  rto.all.atMost(AWAY_MS),
  longestOutage.atMost(AWAY_MS),
  deaf.atMost(DEAF_MS),
  nothingLost,
  ...nothingStrange,
];

const holder = role('primary', { of: 'edge' });

/** `control-plane-power` with all services. */
export const controlPlanePowerServices = chaos('control-plane-power-services', {
  ...users,
  title: 'The controller that holds the addresses of a whole OpenStack loses power for 20 s',
  topology: prompt,
  schedule: [at(0, powerCycle({ offFor: seconds(20) }), holder)],
  expect: owed,
});

const itsBroker = named('compute-1.broker');

export const openstackBrokerSilent = chaos('openstack-broker-silent', {
  ...users,
  title: 'The node of the broker that a compute host listens to hangs for 30 s',
  topology: prompt,
  schedule: [at(0, pause({ lasts: seconds(30) }), service('rabbitmq', itsBroker))],
  expect: owed,
});

export const openstackBrokerRestart = chaos('openstack-broker-restart', {
  ...users,
  title: 'All nodes of the broker are restarted at once',
  topology: prompt,
  schedule: [at(0, restart(), service('rabbitmq', all({ of: 'rabbitmq' })))],
  expect: owed,
});

/** A deployment tool that goes on when a container runs, and not when its service answers. */
export const openstackHastyRestart = chaos('openstack-hasty-restart', {
  ...users,
  title:
    'The broker, and then Nova, are restarted machine by machine, without waiting for the one before',
  topology: prompt,
  schedule: ['rabbitmq', 'nova-conductor', 'nova-scheduler', 'nova-api'].map((name, turn) =>
    at(seconds(6 * turn), restart(), staggered(service(name, all({ of: name })), seconds(2))),
  ),
  expect: owed,
});

/** Ground truth: `messaging-deaf` with nova-compute. It must be red. */
export const openstackDeaf = chaos('openstack-deaf', {
  ...users,
  title: 'A compute host is silently cut off from its node of the broker for 70 s',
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
  expect: [ofSystem('nova-compute', deaf.atMost(DEAF_MS)), ...nothingStrange],
});

const withOldConnections = {
  services: 'all',
  overlays: { openstack: [fixtureFolder('variants/openstack-old-connections')] },
} satisfies ControlPlaneOptions;

/**
 * Ground truth: a connection that was made on the holder of an address has that address as its source. Once it has
 * moved, nobody can even reset the connection, and its next query waits for tcp_retries2: 15 minutes. It must be red.
 */
export const openstackIdlePools = chaos('openstack-idle-pools', {
  ...users,
  title: 'The database address moves away from services that have idle connections to it',
  topology: controlPlane(withOldConnections),
  timing: { ...users.timing, recoverWithinMs: seconds(90) },
  schedule: [at(0, stop({ downFor: seconds(5) }), service('keepalived', holder))],
  expect: [ofSystem('nova-api', rto.redundancy.atMost(seconds(75))), ...nothingStrange],
});

export const openstackIdlePoolsBounded = chaos('openstack-idle-pools-bounded', {
  ...openstackIdlePools,
  title:
    'The database address moves away from idle connections, and kernels give those up after 3 s',
  topology: controlPlane({ ...withOldConnections, tcpRetries2: 3 }),
});
