import type { Product } from '../../core/product.ts';
import { keystoneCosts } from './costs.ts';
import { keystoneFiles } from './files.ts';
import { keystone } from './index.ts';
import { KEYSTONE } from './names.ts';
import { keystoneRecovery } from './recovery.ts';

export const keystoneProduct: Product = {
  name: KEYSTONE,
  topology: keystone,
  files: keystoneFiles,
  costs: keystoneCosts,
  recovery: keystoneRecovery,
  runsWithin: 'control-plane',
};
