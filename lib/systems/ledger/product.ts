import type { Product } from '../../core/product/product.ts';
import { ledgerPromise } from './guarantees.ts';
import { LEDGER, ledger } from './topology.ts';

export const ledgerProduct: Product = {
  name: LEDGER,
  topology: ledger,
  promise: ledgerPromise,
};
