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
  twoPrimaries,
} from '../lib/index.ts';

const soundData = [nothingLost, noPhantoms, nothingDiverged, twoPrimaries.never];
const variant = (name: string) => fixtureFolder(`variants/galera-${name}`);

/** Without a majority nothing serves, and nothing is lost; it is back when the nodes are. */
export const galeraMajority = chaos('galera-majority', {
  title: 'Two of three Galera machines lose power for 10 s',
  topology: galera({ nodes: 3 }),
  workloads: [set({ ratePerSecond: 100 })],
  schedule: [at(seconds(1), powerCycle({ offFor: seconds(10) }), majority())],
  expect: [rto.all.atMost(seconds(20)), ...soundData],
});

/** All lose power at once: with innodb_flush_log_at_trx_commit = 1 no acknowledged row is lost. */
export const galeraBlackStart = chaos('galera-black-start', {
  title: 'All Galera machines lose power at once, for 5 s',
  topology: galera({ nodes: 3 }),
  workloads: [set({ ratePerSecond: 100 })],
  schedule: [at(seconds(1), powerCycle({ offFor: seconds(5) }), all())],
  expect: [rto.all.atMost(seconds(30)), ...soundData],
});

/** Often enough that something has been acknowledged since the last flush, mostly. */
const often = [set({ ratePerSecond: 300 })];

/**
 * What one node has flushed in the last few milliseconds all have: of three that do so once a second, one
 * did in one cut of some thirty (measured). Twice in a row that is one run in some thousand.
 */
const darkTwice = [
  at(seconds(1), powerCycle({ offFor: seconds(5) }), all()),
  afterRecovery(powerCycle({ offFor: seconds(5) }), all()),
];

/** Ground truth: what is not flushed when it is acknowledged is lost. It must be red. */
export const galeraFlush0BlackStart = chaos('galera-flush-0-black-start', {
  ...galeraBlackStart,
  title: 'All Galera machines, flushing once a second, lose power at once, twice',
  workloads: often,
  schedule: darkTwice,
  topology: galera({ nodes: 3, overlays: [variant('flush-0')] }),
});

/** Ground truth: what the kernel has and the disk has not is lost. It must be red. */
export const galeraFlush2BlackStart = chaos('galera-flush-2-black-start', {
  ...galeraBlackStart,
  title:
    'All Galera machines, writing at once and flushing once a second, lose power at once, twice',
  workloads: often,
  schedule: darkTwice,
  topology: galera({ nodes: 3, overlays: [variant('flush-2')] }),
});

/** One node alone loses nothing, however seldom it flushes: the others have it. */
export const galeraFlush0PowerCut = chaos('galera-flush-0-power-cut', {
  title: 'One Galera machine, flushing once a second, loses power for 5 s',
  topology: galera({ nodes: 3, overlays: [variant('flush-0')] }),
  workloads: [set({ ratePerSecond: 100 })],
  schedule: [at(seconds(1), powerCycle({ offFor: seconds(5) }), one())],
  expect: [nothingLost, noPhantoms, nothingDiverged],
});

/** Twice, for the same reason as `darkTwice`. */
const allKilled = {
  workloads: [set({ ratePerSecond: 300 })],
  schedule: [
    at(seconds(1), kill({ downFor: seconds(3) }), all()),
    afterRecovery(kill({ downFor: seconds(3) }), all()),
  ],
  expect: [nothingLost, noPhantoms, nothingDiverged],
};

/** Ground truth: with 0 a commit is not even written when it is acknowledged. It must be red. */
export const galeraFlush0AllKilled = chaos('galera-flush-0-all-killed', {
  ...allKilled,
  title: 'All MariaDB processes that write once a second are killed at once, twice',
  topology: galera({ nodes: 3, overlays: [variant('flush-0')] }),
});

/** With 2 the kernel has it, and outlives them: only a power cut tells 2 from 1. */
export const galeraFlush2AllKilled = chaos('galera-flush-2-all-killed', {
  ...allKilled,
  title:
    'All MariaDB processes that write at once and flush once a second are killed at once, twice',
  topology: galera({ nodes: 3, overlays: [variant('flush-2')] }),
});
