import type { Assertion } from '../../history/format/assertion.ts';
import { type RateOptions, violatedInAtMost } from '../verdict/assertion-modifiers.ts';

const limitOn = (measure: string) => ({
  /** Asserts an upper limit, in the measure's unit. */
  atMost: (value: number): Assertion => ({ measure, atMost: value }),
});

/**
 * Recovery time objectives (RTO): limits in ms on the time from a fault to recovery. See
 * docs/reference/measures.md.
 */
export const rto = {
  any: limitOn('rto.any'),
  all: limitOn('rto.all'),
  performance: limitOn('rto.performance'),
  redundancy: limitOn('rto.redundancy'),
  servers: limitOn('rto.servers'),
};

/**
 * A limit in ms on each single outage after a fault, whether a node's failure or its return caused
 * it.
 */
export const longestOutage = limitOn('longest-outage');

/** A limit in ms on the total downtime of a fault, over all its repetitions. */
export const downtime = limitOn('downtime');

/** A limit on the time from the confirm of a message to its delivery, in ms. */
export const deliveryDelay = limitOn('delivery-delay');

/**
 * Recovery point objective (RPO): a limit in ms on how far back acknowledged writes may be lost.
 */
export const rpo = limitOn('rpo');

/**
 * Every acknowledged write is on every node at the end. Every confirmed message is consumed or
 * still queued.
 */
export const nothingLost: Assertion = { measure: 'lost-writes', atMost: 0 };

/** Limits the share of trials that may lose any acknowledged write, for example `'1 %'`. */
export const lostWrites = {
  inAtMost: (share: string, options?: RateOptions): Assertion =>
    violatedInAtMost(share, nothingLost, options),
};

/** No data appears whose write definitely failed or was never sent. */
export const noPhantoms: Assertion = { measure: 'phantoms', atMost: 0 };

/** All nodes have the same data at the end. */
export const nothingDiverged: Assertion = { measure: 'divergence', atMost: 0 };

/** Nothing is stored or consumed more often than it was sent. */
export const noDuplicates: Assertion = { measure: 'duplicates', atMost: 0 };

/** Once a read has returned an element, every later read returns it too. */
export const noFlicker: Assertion = { measure: 'flicker', atMost: 0 };

/** Every read includes all writes that were acknowledged before it began. */
export const noStaleReads: Assertion = { measure: 'stale-reads', atMost: 0 };

/** Each consumer receives the messages of a producer in the order in which they were sent. */
export const inOrder: Assertion = { measure: 'out-of-order', atMost: 0 };

/** No object is read with contents that were never written to it. */
export const nothingCorrupt: Assertion = { measure: 'corrupt-objects', atMost: 0 };

/** No request is served by a backend that is not allowed to serve it. */
export const noMisrouted: Assertion = { measure: 'misrouted', atMost: 0 };

/** A limit on the number of requests that definitely fail during the whole run. */
export const failedRequests = limitOn('failed-requests');

/** A limit on the number of connections that the servers do not accept from a step. */
export const refusedConnections = limitOn('refused-connections');

/** A limit on the number of fetches that miss a previously stored entry during the whole run. */
export const cacheMisses = limitOn('cache-misses');

/** Every register behaves as if each operation took effect at one instant. */
export const linearizable: Assertion = { measure: 'linearizability', atMost: 0 };

/** No transaction shows an anomaly that its isolation level forbids. */
export const noAnomalies: Assertion = { measure: 'transaction-anomalies', atMost: 0 };

/** No read of all accounts shows a wrong total or a negative balance. */
export const noBankErrors: Assertion = { measure: 'bank-errors', atMost: 0 };

/** No split brain: two machines never act as primary at the same time. */
export const twoPrimaries = {
  never: { measure: 'two-primaries', atMost: 0 } satisfies Assertion,
};

/** A limit in ms on how long a semi-synchronous primary does not wait for a replica. */
export const asyncFallback = limitOn('async-fallback');

/** No machine that mounts a shared disk finds it damaged. */
export const noDamagedDisks: Assertion = { measure: 'damaged-disks', atMost: 0 };

/** A limit on how often the cluster fences (powers off) a machine during the whole run. */
export const fenced = limitOn('fenced');

/** A limit on how often the cluster fences a machine between one fault and the next. */
export const fencedPerFault = limitOn('fenced-per-fault');

/** A limit in ms on how long a running server may not respond although its broker is healthy. */
export const deaf = limitOn('deaf');

/** A virtual machine never runs on two hosts at the same time. */
export const twoCopies = {
  never: { measure: 'two-copies', atMost: 0 } satisfies Assertion,
};

/** Every virtual machine keeps its original disk, on whichever host it runs. */
export const noLostDisks: Assertion = { measure: 'lost-disks', atMost: 0 };

/** No token is rejected before it expires. */
export const noRefusedTokens: Assertion = { measure: 'refused-tokens', atMost: 0 };

/** Every cast and fanout that the broker accepted was executed by its recipients. */
export const nothingVanished: Assertion = { measure: 'vanished-messages', atMost: 0 };

/** A limit on the number of calls that were executed although the caller got no response. */
export const unheardAnswers = limitOn('unheard-answers');

/**
 * The percentage of operations that must succeed within their deadline, from the start of the fault
 * phase.
 */
export const availability = {
  atLeast: (percent: number): Assertion => ({
    measure: 'unavailability',
    atMost: Number((100 - percent).toFixed(9)),
  }),
};

/** Limits in ms on the 99th percentile of latency, measured from each operation's due time. */
export const latency = {
  before: limitOn('latency.before'),
  during: limitOn('latency.during'),
  after: limitOn('latency.after'),
};
