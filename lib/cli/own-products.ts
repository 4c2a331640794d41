import { importUserFile } from '../core/import-own-file.ts';
import { findUserConfig } from '../core/own-config.ts';

/** Loads the file that defines the user's custom products, from this folder or a parent. */
export async function loadOwnProducts(folder: string): Promise<void> {
  const file = findUserConfig(folder);
  if (file !== undefined) await importUserFile(file);
}
