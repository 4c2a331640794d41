import {
  afterRecovery,
  at,
  chaos,
  deaf,
  fixtureFolder,
  kill,
  messaging,
  named,
  noPhantoms,
  nothingLost,
  ofBlow,
  partition,
  powerCycle,
  reset,
  restart,
  rpc,
  rto,
  seconds,
  service,
} from '../lib/index.ts';

const load = {
  workloads: [rpc()],
  timing: {
    ...{ steadyMs: seconds(2), stabilityMs: seconds(2), recoverWithinMs: seconds(150) },
    // Servers are pinged twice a second: more looks would only keep the broker busy.
    observeEveryMs: 250,
  },
};

const sound = [nothingLost, noPhantoms];

/**
 * With a heartbeat_timeout_threshold of 10 s a silent connection is given up after 10 to 25 s; a new one to
 * another node then takes some seconds, if anybody tries.
 */
const SILENT_MS = seconds(45);

/**
 * Who only listens hears of a reset by his next heartbeat, and must then reach another node. That fits into this
 * time with the settings of `messaging-prompt`, and not always without them.
 */
const TOLD_MS = seconds(15);
/** Longer than that: who waits for the return of a node is too late. */
const AWAY_MS = seconds(20);

/** The node of the broker that the first server listens to. */
const itsNode = named('rpc-1.broker');

const variant = (name: string) => [fixtureFolder(`variants/${name}`)];

/** Packets between the first server and its node of the broker are lost, and no others. */
const silence = (lasts: number) =>
  partition({ lasts, shape: 'custom', cuts: 'rpc-1 <> rpc-1.broker', arp: 'passes' });

/**
 * Ground truth: a server whose connection is cut silently tries the same node until that answers, as
 * oslo.messaging gives a round of attempts up after 5 s, and the first attempt takes so long. It must be red.
 */
export const messagingDeaf = chaos('messaging-deaf', {
  ...load,
  title: 'A server is cut off from its node of the broker, and restarted after a minute',
  topology: messaging(),
  schedule: [
    at(seconds(1), silence(seconds(80)), named('rpc-1')),
    at(seconds(65), restart(), service('server', named('rpc-1'))),
  ],
  expect: [deaf.atMost(SILENT_MS), ...sound],
});

/** An attempt that the kernel gives up after 3 s leaves time for the next node. */
export const messagingSynRetries = chaos('messaging-syn-retries', {
  ...load,
  title:
    'Who gives attempts to connect up soon is cut off from a node of the broker, and another loses power',
  topology: messaging({ synRetries: 1 }),
  schedule: [
    at(seconds(1), silence(seconds(65)), named('rpc-1')),
    afterRecovery(powerCycle({ offFor: SILENT_MS + seconds(5) }), itsNode),
  ],
  expect: [deaf.atMost(SILENT_MS), ofBlow(2, rto.servers.atMost(SILENT_MS)), ...sound],
});

/**
 * Ground truth: the others miss a node without power after 45 to 75 s, and until then nobody can declare anew
 * a queue that was there. It must be red.
 */
export const messagingNotMissed = chaos('messaging-not-missed', {
  ...load,
  title:
    'A node of the broker loses power, and the others wait for it as long as they do by default',
  topology: messaging({ synRetries: 1, overlays: { rabbitmq: variant('rabbitmq-ticktime-60') } }),
  schedule: [at(seconds(1), powerCycle({ offFor: seconds(80) }), itsNode)],
  expect: [rto.servers.atMost(SILENT_MS), ...sound],
});

const durable = [...variant('messaging-durable'), ...variant('messaging-prompt')];
const itsNodeDies = kill({ downFor: AWAY_MS });

/** Ground truth: a durable queue that nothing mirrors is away with its node, and so is its server. It must be red. */
export const messagingDurable = chaos('messaging-durable', {
  ...load,
  title: 'The node that has the durable queue of a server is killed for 20 s',
  topology: messaging({ overlays: { messaging: durable } }),
  schedule: [at(seconds(1), itsNodeDies, service('rabbitmq', itsNode))],
  expect: [rto.servers.atMost(TOLD_MS), ...sound],
});

/** The same with a policy that mirrors it; then a node that lives answers everybody with a reset. */
export const messagingMirrored = chaos('messaging-mirrored', {
  ...load,
  title:
    'The node that has the mirrored queue of a server is killed, and the next one resets connections',
  topology: messaging({
    overlays: {
      messaging: durable,
      rabbitmq: variant('rabbitmq-mirror-policy'),
    },
  }),
  schedule: [
    at(seconds(1), itsNodeDies, service('rabbitmq', itsNode)),
    afterRecovery(reset({ lasts: AWAY_MS }), service('rabbitmq', itsNode)),
  ],
  expect: [rto.servers.atMost(TOLD_MS), ...sound],
});
