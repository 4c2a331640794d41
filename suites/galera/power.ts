import {
  afterRecovery,
  all,
  at,
  chaos,
  fixtureFolder,
  galera,
  kill,
  majority,
  noPhantoms,
  nothingDiverged,
  nothingLost,
  one,
  powerCycle,
  rto,
  seconds,
  set,
} from '../../lib/index.ts';
import { consistent } from '../support/assertions.ts';

const variant = (name: string) => fixtureFolder(`variants/galera-${name}`);

/**
 * Without a majority, nothing is served and nothing is lost. The cluster recovers when the nodes
 * return.
 */
export const galeraMajority = chaos('galera-majority', {
  title: 'Two of three Galera machines lose power for 10 s',
  topology: galera({ nodes: 3 }),
  workloads: [set({ ratePerSecond: 100 })],
  schedule: [at(seconds(1), powerCycle({ offFor: seconds(10) }), majority())],
  expect: [rto.all.atMost(seconds(20)), ...consistent],
});

/** All lose power at once: with innodb_flush_log_at_trx_commit = 1 no acknowledged row is lost. */
export const galeraBlackStart = chaos('galera-black-start', {
  title: 'All Galera machines lose power at once, for 5 s',
  topology: galera({ nodes: 3 }),
  workloads: [set({ ratePerSecond: 100 })],
  schedule: [at(seconds(1), powerCycle({ offFor: seconds(5) }), all())],
  expect: [rto.all.atMost(seconds(30)), ...consistent],
});

/** A high rate, so that some write has usually been acknowledged since the last flush. */
const highRate = [set({ ratePerSecond: 300 })];

/**
 * Two power cuts. If one node flushed in the last few milliseconds, no row is lost. With three
 * nodes that flush once a second, that happens in about one cut in thirty, and twice in a row in
 * about one run in a thousand.
 */
const twoPowerCuts = [
  at(seconds(1), powerCycle({ offFor: seconds(5) }), all()),
  afterRecovery(powerCycle({ offFor: seconds(5) }), all()),
];

/** Expected to fail: commits that are acknowledged before they are flushed are lost. */
export const galeraFlush0BlackStart = chaos('galera-flush-0-black-start', {
  ...galeraBlackStart,
  title: 'All Galera machines, flushing once a second, lose power at once, twice',
  workloads: highRate,
  schedule: twoPowerCuts,
  topology: galera({ nodes: 3, overlays: [variant('flush-0')] }),
});

/** Expected to fail: commits that are in the page cache but not on disk are lost. */
export const galeraFlush2BlackStart = chaos('galera-flush-2-black-start', {
  ...galeraBlackStart,
  title:
    'All Galera machines, writing at each commit and flushing once a second, lose power at once, twice',
  workloads: highRate,
  schedule: twoPowerCuts,
  topology: galera({ nodes: 3, overlays: [variant('flush-2')] }),
});

/** The loss of one node loses no data, however rarely it flushes, because the others have it. */
export const galeraFlush0PowerCut = chaos('galera-flush-0-power-cut', {
  title: 'One Galera machine, flushing once a second, loses power for 5 s',
  topology: galera({ nodes: 3, overlays: [variant('flush-0')] }),
  workloads: [set({ ratePerSecond: 100 })],
  schedule: [at(seconds(1), powerCycle({ offFor: seconds(5) }), one())],
  expect: [nothingLost, noPhantoms, nothingDiverged],
});

/** Twice, for the same reason as `twoPowerCuts`. */
const allKilled = {
  workloads: [set({ ratePerSecond: 300 })],
  schedule: [
    at(seconds(1), kill({ downFor: seconds(3) }), all()),
    afterRecovery(kill({ downFor: seconds(3) }), all()),
  ],
  expect: [nothingLost, noPhantoms, nothingDiverged],
};

/** Expected to fail: with 0, a commit is acknowledged before it is even written. */
export const galeraFlush0AllKilled = chaos('galera-flush-0-all-killed', {
  ...allKilled,
  title: 'All MariaDB processes that write once a second are killed at once, twice',
  topology: galera({ nodes: 3, overlays: [variant('flush-0')] }),
});

/**
 * With 2, commits are in the page cache, which survives a kill. Only a power cut distinguishes 2
 * from 1.
 */
export const galeraFlush2AllKilled = chaos('galera-flush-2-all-killed', {
  ...allKilled,
  title:
    'All MariaDB processes that write at each commit and flush once a second are killed at once, twice',
  topology: galera({ nodes: 3, overlays: [variant('flush-2')] }),
});
