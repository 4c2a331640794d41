import type { Product } from '../../core/product.ts';
import { withEnvironment, withServices } from '../../core/with-services.ts';
import { redisCosts } from './costs.ts';
import { redisEffective } from './effective.ts';
import { redisFiles } from './files.ts';
import { redisSentinel } from './index.ts';
import { UNKNOWN_SETTING } from './known-names.ts';
import { redisLosses } from './losses.ts';
import { REDIS } from './port.ts';
import { redisGuarantees } from './promise.ts';
import { redisRecovery } from './recovery.ts';
import { redisTimers } from './rhythms.ts';

export const redisProduct: Product = {
  name: REDIS,
  topology: redisSentinel,
  usualMs: { cluster: 25_000, rejoin: 4_500 },
  files: redisFiles,
  unknownSetting: UNKNOWN_SETTING,
  effective: redisEffective,
  losses: redisLosses,
  costs: redisCosts,
  recovery: redisRecovery,
  timers: redisTimers,
  promise: redisGuarantees,
  plainStart: {
    what: 'Redis with Sentinel',
    // Sentinels are configured with the primary only.
    way: 'sentinels find replicas and each other',
    topology: () =>
      withServices(redisSentinel(), (service) =>
        withEnvironment(service, { REDIS_REPLICAS: '', SENTINEL_NAMES: '' }),
      ),
    atOnce: true,
    prepared: 'nothing',
    limitMs: 2_000,
  },
};
