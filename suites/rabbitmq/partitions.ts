import {
  afterRecovery,
  all,
  at,
  chaos,
  fixtureFolder,
  longestOutage,
  noPhantoms,
  nothingLost,
  ofFault,
  partition,
  pause,
  predictRabbitmqKill,
  predictRabbitmqPause,
  predictRabbitmqQuorumSilence,
  predictRabbitmqReturn,
  predictRabbitmqSilence,
  queue,
  rabbitmq,
  role,
  rto,
  seconds,
} from '../../lib/index.ts';
import { load, messages, messagesIntact, SLOW_RETURN_MS, timing } from '../support/rabbitmq.ts';

const killed = predictRabbitmqKill();
const silent = predictRabbitmqSilence();
const elected = predictRabbitmqQuorumSilence(fixtureFolder('rabbitmq'));

/**
 * Longer than a leader failover may take, so a cluster that waits for the partition to end fails.
 */
const cutFor = (replacedMs: number): number => replacedMs + seconds(1);
export const CUT_MS = cutFor(silent.maxMs);
/** By then, a node that cannot be sure of a majority has paused itself. */
export const PAUSED_MS = predictRabbitmqPause().maxMs;
/** A few seconds longer, to see which nodes serve after that. */
const BRIDGE_MS = PAUSED_MS + seconds(4);
const returned = predictRabbitmqReturn({ cutMs: BRIDGE_MS });
/** From the start of the bridge until full redundancy, if no node returns slowly. */
export const BRIDGE_RETURN_MS = BRIDGE_MS + returned.maxMs - SLOW_RETURN_MS;

/** A one-way partition acts like a two-way one, because TCP needs replies. */
const cuts = (replacedMs: number) => ({
  workloads: [messages],
  schedule: [
    at(seconds(1), partition({ lasts: cutFor(replacedMs) }), role('primary')),
    afterRecovery(partition({ lasts: cutFor(replacedMs), direction: 'in' }), role('primary')),
  ],
  timing,
});

/** With pause_minority one side serves. */
const oneSideServes = (replacedMs: number) => [
  ofFault(1, rto.all.atMost(replacedMs)),
  ofFault(2, rto.all.atMost(replacedMs)),
  ...messagesIntact,
];

/** A mirrored queue of 3.13 does not reliably survive the further partitions of the quorum queue. */
export const rabbitmqMirroredCuts = chaos('rabbitmq-mirrored-cuts', {
  ...cuts(silent.maxMs),
  title: 'The leader of a mirrored queue is partitioned in both directions, and then in one',
  topology: rabbitmq(),
  expect: oneSideServes(silent.maxMs),
});

/** Expected to fail: until the leader pauses, it confirms messages on new channels, and those are lost. */
export const rabbitmqLatePause = chaos('rabbitmq-late-pause', {
  title:
    'The leader of a mirrored queue is partitioned together with its clients, with pause_minority',
  topology: rabbitmq(),
  workloads: [queue({ ...load, receiveEvery: 1_000 })],
  schedule: [
    at(seconds(1), partition({ lasts: CUT_MS, clients: 'with-targets' }), role('primary')),
  ],
  expect: [nothingLost, noPhantoms],
  timing,
});

/**
 * Clients that reach only the minority wait for the partition to end. In a bridge, every node reaches a majority,
 * but one or both ends pause. If both do, a quorum queue is down until they return.
 */
export const rabbitmqQuorumCuts = chaos('rabbitmq-quorum-cuts', {
  ...cuts(elected.maxMs),
  title:
    'The nodes of a quorum queue are partitioned in both directions, in one direction, together with clients, and as a bridge',
  topology: rabbitmq({ queue: 'quorum' }),
  schedule: [
    ...cuts(elected.maxMs).schedule,
    afterRecovery(
      partition({ lasts: cutFor(elected.maxMs), clients: 'with-targets' }),
      role('primary'),
    ),
    afterRecovery(partition({ lasts: BRIDGE_MS, shape: 'bridge' }), all()),
  ],
  expect: [
    ...oneSideServes(elected.maxMs),
    ofFault(3, longestOutage.atMost(cutFor(elected.maxMs) + killed.maxMs)),
    ofFault(4, rto.redundancy.atMost(BRIDGE_MS + returned.maxMs)),
  ],
});

/** Longer than it takes to detect and replace a silent leader. */
export const FROZEN_MS = seconds(12);

/**
 * The leader's side first waits for a connection to the other (net_setuptime). After that,
 * both sides accept writes.
 */
const SPLIT_MS = seconds(18);

/**
 * Publishers that keep waiting for their confirm, as oslo.messaging does until it misses a
 * heartbeat. They stay on their side of a partition.
 */
const patient = queue({ ...load, receiveEvery: 1_000, timeoutMs: FROZEN_MS + seconds(2) });

const isCutOff = {
  workloads: [patient],
  schedule: [at(seconds(1), partition({ lasts: SPLIT_MS }), role('primary'))],
  // A split cluster stays split. This is long enough to see that.
  timing: { ...timing, recoverWithinMs: seconds(5) },
  expect: messagesIntact,
};

/** Expected to fail: both sides keep serving, and the messages of one side are lost in the end. */
export const rabbitmqIgnore = chaos('rabbitmq-ignore', {
  ...isCutOff,
  title:
    'The leader of a mirrored queue is partitioned for 18 s, with cluster_partition_handling = ignore',
  topology: rabbitmq({ partitionHandling: 'ignore' }),
});

/**
 * Expected to fail: both sides keep serving until the partition ends, and then one side is
 * discarded.
 */
export const rabbitmqAutoheal = chaos('rabbitmq-autoheal', {
  ...isCutOff,
  title:
    'The leader of a mirrored queue is partitioned for 18 s, with cluster_partition_handling = autoheal',
  topology: rabbitmq({ partitionHandling: 'autoheal' }),
  timing: { ...timing, recoverWithinMs: seconds(15) },
});

/**
 * Expected to fail: pause_minority does not detect that a leader was frozen for longer than
 * net_ticktime.
 */
export const rabbitmqFrozen = chaos('rabbitmq-frozen', {
  ...isCutOff,
  title: 'The leader of a mirrored queue is frozen for longer than net_ticktime',
  topology: rabbitmq(),
  schedule: [at(seconds(1), pause({ lasts: FROZEN_MS }), role('primary'))],
});
