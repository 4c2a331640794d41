import type { Product } from '../../core/product.ts';
import { edgeCosts } from './costs.ts';
import { edgeEffective } from './effective.ts';
import { edgeFiles } from './files.ts';
import { edge } from './index.ts';
import { EDGE } from './names.ts';
import { edgePromise } from './promise.ts';
import { edgeRecovery } from './recovery.ts';
import { edgeTimers } from './rhythms.ts';

export const edgeProduct: Product = {
  name: EDGE,
  topology: edge,
  usualMs: { cluster: 35_000, rejoin: 2_000 },
  files: edgeFiles,
  unknownSetting: /unknown (?:keyword|directive) ["']([^"']+)/,
  effective: edgeEffective,
  costs: edgeCosts,
  recovery: edgeRecovery,
  timers: edgeTimers,
  promise: edgePromise,
  plainStart: {
    what: 'three load balancers',
    // It has no data, so only the start order can be left out.
    way: 'everything is started at once',
    topology: edge,
    atOnce: true,
    prepared: 'nothing',
    limitMs: 4_000,
  },
};
