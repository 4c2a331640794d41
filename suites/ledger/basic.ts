import {
  afterRecovery,
  all,
  at,
  chaos,
  clockSkew,
  cpuStarve,
  degrade,
  diskError,
  diskFull,
  diskReadOnly,
  diskSlow,
  diskStall,
  downtime,
  kill,
  ledger,
  linkDown,
  machine,
  memorySqueeze,
  none,
  noPhantoms,
  nothingLost,
  partition,
  pause,
  powerCycle,
  reboot,
  reset,
  restart,
  rolling,
  seconds,
  set,
  stop,
  unplug,
} from '../../lib/index.ts';

const load = [set({ on: 'ledger', ratePerSecond: 200 })];
const timing = { steadyMs: seconds(1), stabilityMs: seconds(1) };

const lose = (flush: 'before' | 'never', how: 'process' | 'power') => ({
  topology: ledger({ flush }),
  workloads: load,
  schedule: [
    at(
      seconds(2),
      how === 'process' ? kill({ downFor: seconds(1) }) : powerCycle({ offFor: seconds(1) }),
      machine(1),
    ),
  ],
  expect: [nothingLost, noPhantoms],
  timing,
});

/** A killed process loses no written data, because the page cache survives it. */
export const ledgerKill = chaos('ledger-kill', {
  title: 'A process that never flushes is killed',
  ...lose('never', 'process'),
});

/** Expected to fail: a power cut loses writes that were acknowledged but not flushed. */
export const ledgerPowerCut = chaos('ledger-power-cut', {
  title: 'A test server that never calls fsync loses power, so data loss is expected',
  ...lose('never', 'power'),
});

/** Writes that were flushed before they were acknowledged survive a power cut. */
export const ledgerFlushedPowerCut = chaos('ledger-flushed-power-cut', {
  title: 'A machine whose service flushes before acknowledging loses power',
  ...lose('before', 'power'),
});

const short = { lasts: seconds(0.5) };

const everything = [
  kill({ downFor: seconds(0.5) }),
  stop({ downFor: seconds(0.5) }),
  restart(),
  pause({ lasts: seconds(1) }),
  powerCycle({ offFor: seconds(1) }),
  reboot({ offFor: seconds(1) }),
  partition({ ...short, direction: 'in', clients: 'with-others' }),
  unplug(short),
  degrade({ ...short, delayMs: 30, jitterMs: 10, loss: 0.1 }),
  degrade({ ...short, delayMs: 20, reorder: 0.25, duplicate: 0.1 }),
  degrade({ ...short, kbitPerSecond: 4_000, corrupt: 0.1 }),
  reset(short),
  linkDown(short),
  clockSkew({ ...short, jumpMs: seconds(-60) }),
  clockSkew({ ...short, drift: 0.2 }),
  diskFull(short),
  diskReadOnly(short),
  diskSlow({ ...short, delayMs: 20, kibPerSecond: 512 }),
  diskStall(short),
  diskError({ ...short, error: 'write' }),
  cpuStarve({ ...short, cpus: 0.1 }),
  memorySqueeze({ ...short, memoryMiB: 32 }),
  none(short),
];

/**
 * Injects, verifies, heals and re-verifies every kind of fault, on a machine that no client uses.
 */
export const ledgerEverything = chaos('ledger-everything', {
  title: 'Every kind of fault is injected into a machine that clients do not use',
  topology: ledger({ flush: 'before', machines: 3 }),
  workloads: load,
  schedule: everything.map((fault) => afterRecovery(fault, machine(2), { jitterMs: 0 })),
  expect: [nothingLost, noPhantoms],
  timing,
});

/** Faults on several machines at once, and on one after another. */
export const ledgerMedley = chaos('ledger-medley', {
  title: 'All machines lose power at once, are rebooted in turn, and are partitioned into a ring',
  topology: ledger({ flush: 'before', machines: 3 }),
  workloads: load,
  schedule: [
    at(seconds(1), powerCycle({ offFor: seconds(1) }), all()),
    afterRecovery(reboot({ offFor: seconds(1) }), rolling(all())),
    afterRecovery(partition({ ...short, shape: 'ring' }), all()),
  ],
  expect: [nothingLost, noPhantoms],
  timing,
});

/** The second fault begins and ends while the first one lasts. */
export const ledgerTwoDelays = chaos('ledger-two-delays', {
  title: 'Two delays overlap on the links of one machine, and add up',
  topology: ledger({ flush: 'before', machines: 2 }),
  workloads: [set({ on: 'ledger', ratePerSecond: 2, deadlineMs: seconds(5) })],
  schedule: [
    at(0, degrade({ lasts: seconds(30), delayMs: seconds(1) }), machine(2)),
    at(seconds(10), degrade({ lasts: seconds(1), delayMs: 100 }), machine(2)),
  ],
  expect: [nothingLost],
  timing,
});

/** The pauses are shorter than the stability window, so only `downtime` tells them from the faults. */
export const ledgerFlappingLink = chaos('ledger-flapping-link', {
  title: 'The link of a machine goes down five times, for a second each',
  topology: ledger({ flush: 'before' }),
  workloads: [set({ on: 'ledger', deadlineMs: 300 })],
  schedule: [
    at(seconds(1), linkDown({ lasts: seconds(1) }), machine(1), {
      repeat: { times: 5, upFor: seconds(2) },
    }),
  ],
  expect: [downtime.atMost(seconds(12)), nothingLost],
  timing: { steadyMs: seconds(1) },
});
