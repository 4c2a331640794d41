import { join } from 'node:path';
import { configTexts } from '../../configuration/text/read.ts';
import type { ConfigTexts } from '../../core/product/parsed-setting.ts';

/** The default settings of the three programs, in their own file formats. */
export const edgeDefaults: ConfigTexts = configTexts(join(import.meta.dirname, 'defaults'));
