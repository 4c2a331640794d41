import { dirname } from 'node:path';
import { findUserConfig } from '../../../core/user-files/find-config.ts';
import type { Problem } from './problem.ts';

/** An extra hint for an unknown topology: it may be a custom product that is defined nearby. */
export function ownProductsHint(problems: readonly Problem[], folder: string): string {
  // A near miss already gets a spelling suggestion, so it needs no hint.
  const isUnknown = problems.some(
    ({ path, isUnknownName }) => path.length === 1 && path[0] === 'topology' && isUnknownName,
  );
  if (!isUnknown) return '';
  const defined = findUserConfig(folder);
  const isRead = defined === findUserConfig(process.cwd());
  const where = isRead || defined === undefined ? 'the folder of that file' : dirname(defined);
  return ` Custom products are defined in blackstart.config.ts: run the command in ${where}, or in a subfolder.`;
}
