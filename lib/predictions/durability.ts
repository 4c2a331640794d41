import { existsSync } from 'node:fs';
import { configTexts } from '../core/config-texts.ts';
import type { DurabilitySetting } from '../core/durability.ts';
import { productNamed } from '../systems/index.ts';

/** The durability settings in a configuration folder. Empty if the product does not define any. */
export const durabilityOf = (system: string, folder: string): readonly DurabilitySetting[] =>
  productNamed(system)?.losses?.(existsSync(folder) ? configTexts(folder) : new Map()) ?? [];
