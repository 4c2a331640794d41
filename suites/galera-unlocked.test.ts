import { galeraUnlocked } from './galera-unlocked.ts';
import { fails, test } from './support/claims.ts';

test(
  'clients that do not lock what they read lose updates',
  fails(galeraUnlocked, ['bank-errors']),
);
