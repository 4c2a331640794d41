import type { Product } from '../../core/product/product.ts';
import { redisLosses } from './config/data-loss.ts';
import { redisEffective } from './config/effective.ts';
import { redisFiles } from './config/file-kinds.ts';
import { UNKNOWN_SETTING } from './config/known-names.ts';
import { REDIS } from './constants.ts';
import { redisCosts } from './costs.ts';
import { redisGuarantees } from './guarantees.ts';
import { redisRecovery } from './recovery.ts';
import { redisTimers } from './timers.ts';
import { redisSentinel } from './topology.ts';
import { redisVersions } from './versions.ts';

export const redisProduct: Product = {
  name: REDIS,
  topology: redisSentinel,
  versions: redisVersions,
  usualMs: { cluster: 25_000, rejoin: 4_500 },
  files: redisFiles,
  unknownSetting: UNKNOWN_SETTING,
  effective: redisEffective,
  losses: redisLosses,
  costs: redisCosts,
  recovery: redisRecovery,
  timers: redisTimers,
  promise: redisGuarantees,
};
