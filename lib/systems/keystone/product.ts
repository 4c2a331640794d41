import type { Product } from '../../core/product/product.ts';
import { keystoneFiles } from './config/files.ts';
import { keystoneCosts } from './costs.ts';
import { KEYSTONE } from './names.ts';
import { keystoneRecovery } from './recovery.ts';
import { keystone } from './topology.ts';

export const keystoneProduct: Product = {
  name: KEYSTONE,
  topology: keystone,
  files: keystoneFiles,
  costs: keystoneCosts,
  recovery: keystoneRecovery,
  runsWithin: 'control-plane',
};
