import type { Product } from '../../core/product.ts';
import { memcachedEffective } from './effective.ts';
import { memcachedFiles } from './files.ts';
import { memcached } from './index.ts';
import { MEMCACHED } from './port.ts';
import { memcachedPromise } from './promise.ts';
import { memcachedRecovery } from './recovery.ts';

export const memcachedProduct: Product = {
  name: MEMCACHED,
  topology: memcached,
  usualMs: { cluster: 25_000, rejoin: 1_000 },
  files: memcachedFiles,
  effective: memcachedEffective,
  recovery: memcachedRecovery,
  promise: memcachedPromise,
};
