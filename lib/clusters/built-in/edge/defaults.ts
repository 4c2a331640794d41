import { join } from 'node:path';
import type { ConfigTexts } from '../../../model/product/parsed-setting.ts';
import { configTexts } from '../../config-files/read.ts';

/** The default settings of the three programs, in their own file formats. */
export const edgeDefaults = (): ConfigTexts => configTexts(join(import.meta.dirname, 'defaults'));
