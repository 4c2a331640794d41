import { join } from 'node:path';
import { configTexts } from '../../core/config-texts.ts';
import type { Texts } from '../../core/found-setting.ts';

/** The default settings of the three programs, in their own file formats. */
export const ownDefaults: Texts = configTexts(join(import.meta.dirname, 'defaults'));
