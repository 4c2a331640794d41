import { existsSync } from 'node:fs';
import { relative } from 'node:path';

/** Prints where a result's page is, unless the folder could not take it. */
export function printPage(label: 'report' | 'page', path: string): void {
  if (existsSync(path)) console.log(`  ${label}: ${relative(process.cwd(), path)}`);
}
