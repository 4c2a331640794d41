import { at, bank, chaos, galera, noBankErrors, none, one, seconds } from '../../lib/index.ts';

/**
 * Expected to fail (MDEV-38977). A plain SELECT followed by an UPDATE on several nodes at once
 * loses updates, even without a fault.
 */
export const galeraUnlocked = chaos('galera-unlocked', {
  title:
    'A Galera cluster runs without a fault, while its clients do not lock the rows that they read',
  topology: galera({ nodes: 3 }),
  workloads: [bank({ ratePerSecond: 150, clients: 12, accounts: 4, locks: 'none', thinkMs: 20 })],
  schedule: [at(seconds(1), none({ lasts: seconds(5) }), one())],
  expect: [noBankErrors],
});
