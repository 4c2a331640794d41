import type { Product } from '../../core/product/product.ts';
import { MARIADB } from './names.ts';
import { mariadb } from './topology.ts';

export const mariadbProduct: Product = {
  name: MARIADB,
  topology: mariadb,
};
