import { existsSync } from 'node:fs';
import type { DurabilitySetting } from '../../core/product/durability.ts';
import { productNamed } from '../../systems/index.ts';
import { configTexts } from '../text/read.ts';

/** The durability settings in a configuration folder. Empty if the product does not define any. */
export const durabilityOf = (system: string, folder: string): readonly DurabilitySetting[] =>
  productNamed(system)?.losses?.(existsSync(folder) ? configTexts(folder) : new Map()) ?? [];
