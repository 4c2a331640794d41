import { importOwnFile } from '../core/import-own-file.ts';
import { ownConfigOf } from '../core/own-config.ts';

/** Loads the file that defines the user's custom products, from this folder or a parent. */
export async function loadOwnProducts(folder: string): Promise<void> {
  const file = ownConfigOf(folder);
  if (file !== undefined) await importOwnFile(file);
}
