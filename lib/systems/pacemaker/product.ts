import type { Product } from '../../core/product.ts';
import { pacemakerCosts } from './costs.ts';
import { pacemakerFiles } from './files.ts';
import { pacemaker } from './index.ts';
import { pacemakerLosses } from './losses.ts';
import { PACEMAKER } from './names.ts';
import { pacemakerPromise } from './promise.ts';
import { fitsSite } from './site.ts';

export const pacemakerProduct: Product = {
  name: PACEMAKER,
  topology: pacemaker,
  files: pacemakerFiles,
  fits: fitsSite,
  losses: pacemakerLosses,
  costs: pacemakerCosts,
  promise: pacemakerPromise,
  effective: { passesOver: /^not as in its files: (.*)/ },
};
