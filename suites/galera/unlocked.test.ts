import { fails, test } from '../support/scenario-test.ts';
import { galeraUnlocked } from './unlocked.ts';

test(
  'clients that do not lock what they read lose updates',
  fails(galeraUnlocked, ['bank-errors']),
);
