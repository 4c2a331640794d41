import { chaos } from '../../lib/index.ts';
import { cuts } from '../support/drives.ts';

export const ledgerHundredCuts = chaos('ledger-hundred-cuts', {
  title:
    'A service that flushes every write loses power a hundred times, with varying drive cache loss',
  ...cuts({ flush: 'before' }, 100),
});

export const ledgerHundredCutsBattery = chaos('ledger-hundred-cuts-battery', {
  title:
    'A service that writes with O_DIRECT loses power a hundred times, on a battery-backed drive',
  ...cuts({ flush: 'direct', barriers: false }, 100, { driveCache: 'battery' }),
});
