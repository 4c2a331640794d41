import { findUserConfig } from '../core/user-files/find-config.ts';
import { importUserFile } from '../core/user-files/import.ts';

/** Loads the file that defines the user's custom products, from this folder or a parent. */
export async function loadOwnProducts(folder: string): Promise<void> {
  const file = findUserConfig(folder);
  if (file !== undefined) await importUserFile(file);
}
