import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { ConfigTexts } from '../../core/product/parsed-setting.ts';

/**
 * Writes files into a folder that only its owner can enter, because configuration files contain
 * passwords.
 */
export function writeFiles(folder: string, texts: ConfigTexts): void {
  for (const [name, text] of texts) {
    mkdirSync(dirname(join(folder, name)), { recursive: true, mode: 0o700 });
    writeFileSync(join(folder, name), text);
  }
}
