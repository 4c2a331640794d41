import { chaos } from '../lib/index.ts';
import { cuts } from './support/drives.ts';

export const ledgerHundredCuts = chaos('ledger-hundred-cuts', {
  title: 'A service that flushes first loses power a hundred times, whatever its drive keeps',
  ...cuts({ flush: 'before' }, 100),
});

export const ledgerHundredCutsBattery = chaos('ledger-hundred-cuts-battery', {
  title:
    'A service that writes with O_DIRECT loses power a hundred times, on a drive with a battery',
  ...cuts({ flush: 'direct', barriers: false }, 100, { driveCache: 'battery' }),
});
