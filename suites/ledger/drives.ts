import { chaos } from '../../lib/index.ts';
import { cuts } from '../support/drives.ts';

export const ledgerDirect = chaos('ledger-direct', {
  title:
    'A service that writes with O_DIRECT and never flushes loses power, and its drive cache is lost',
  ...cuts({ flush: 'direct' }, 2, { driveCache: 'lost' }),
});

export const ledgerDirectBattery = chaos('ledger-direct-battery', {
  title:
    'A service that writes with O_DIRECT and never flushes loses power, on a battery-backed drive',
  ...cuts({ flush: 'direct' }, 2, { driveCache: 'battery' }),
});

export const ledgerNoBarriers = chaos('ledger-no-barriers', {
  title:
    'A service that flushes every write to ext4 without barriers loses power, and its drive cache is lost',
  ...cuts({ flush: 'before', barriers: false }, 1, { driveCache: 'lost' }),
});
