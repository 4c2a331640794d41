import type { Product } from '../../core/product.ts';
import { messaging } from './index.ts';
import { MESSAGING } from './names.ts';

export const messagingProduct: Product = {
  name: MESSAGING,
  topology: messaging,
  cpu: { underLoadPercent: 63 },
};
