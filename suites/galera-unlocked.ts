import { at, bank, chaos, galera, noBankErrors, none, one, seconds } from '../lib/index.ts';

/**
 * Ground truth (MDEV-38977): a plain SELECT and then an UPDATE on several nodes at once loses
 * updates, although nothing is broken. It must be red.
 */
export const galeraUnlocked = chaos('galera-unlocked', {
  title: 'Nothing happens to a Galera cluster whose clients do not lock what they read',
  topology: galera({ nodes: 3 }),
  workloads: [bank({ ratePerSecond: 150, lanes: 12, accounts: 4, locks: 'none', thinkMs: 20 })],
  schedule: [at(seconds(1), none({ lasts: seconds(5) }), one())],
  expect: [noBankErrors],
});
