import { join } from 'node:path';
import { configTexts } from '../../core/config-texts.ts';
import type { ConfigTexts } from '../../core/found-setting.ts';

/** The default settings of the three programs, in their own file formats. */
export const edgeDefaults: ConfigTexts = configTexts(join(import.meta.dirname, 'defaults'));
