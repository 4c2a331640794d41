import type { Product } from '../../core/product/product.ts';
import { pacemakerFiles } from './config/files.ts';
import { fitsDeployment } from './config/node-count.ts';
import { pacemakerCosts } from './costs.ts';
import { pacemakerLosses } from './durability.ts';
import { pacemakerPromise } from './guarantees.ts';
import { pacemakerTimers } from './monitor-timers.ts';
import { PACEMAKER } from './names.ts';
import { pacemakerRecovery } from './recovery.ts';
import { pacemaker } from './topology.ts';
import { pacemakerVersions } from './versions.ts';

export const pacemakerProduct: Product = {
  name: PACEMAKER,
  topology: pacemaker,
  versions: pacemakerVersions,
  usualMs: { cluster: 35_000, rejoin: 5_000 },
  files: pacemakerFiles,
  fits: fitsDeployment,
  losses: pacemakerLosses,
  costs: pacemakerCosts,
  recovery: pacemakerRecovery,
  timers: pacemakerTimers,
  promise: pacemakerPromise,
  effective: { ignoredInLog: /^not as in its files: (.*)/ },
};
