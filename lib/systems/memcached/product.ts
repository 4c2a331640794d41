import type { Product } from '../../core/product/product.ts';
import { memcachedEffective } from './config/effective.ts';
import { memcachedFiles } from './config/files.ts';
import { memcachedPromise } from './guarantees.ts';
import { MEMCACHED } from './names.ts';
import { memcachedRecovery } from './recovery.ts';
import { memcached } from './topology.ts';

export const memcachedProduct: Product = {
  name: MEMCACHED,
  topology: memcached,
  usualMs: { cluster: 25_000, rejoin: 1_000 },
  files: memcachedFiles,
  effective: memcachedEffective,
  recovery: memcachedRecovery,
  promise: memcachedPromise,
};
