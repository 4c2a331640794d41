import { accessSync, constants, statSync } from 'node:fs';
import { delimiter, join, sep } from 'node:path';
import { type Browser, chromium } from 'playwright-core';
import { UsageError } from '../../../lib/core/errors/errors.ts';

/** Debian's headless Chromium. It opens a page in less than half the CPU time. */
export const HEADLESS = 'chromium-headless-shell';

/** The program names that Chromium is installed under. */
const names = [HEADLESS, 'chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable'];

/** Why a test of the report page was skipped, and how to fix that. */
export const NO_CHROMIUM = 'missing Chromium: install it, or set BLACKSTART_CHROMIUM';

/**
 * The path of Chromium on this host, or undefined. Throws if BLACKSTART_CHROMIUM names a missing
 * program.
 */
export function findChromium({
  BLACKSTART_CHROMIUM: named,
  PATH = '',
}: NodeJS.ProcessEnv): string | undefined {
  // An empty value disables Chromium, as on a host that has none.
  if (named === '') return undefined;
  const folders = PATH.split(delimiter).filter((folder) => folder !== '');
  const inPath = (all: readonly string[]) =>
    folders.flatMap((folder) => all.map((name) => join(folder, name)));
  if (named === undefined) return inPath(names).find(isProgram);
  const found = (named.includes(sep) ? [named] : inPath([named])).find(isProgram);
  if (found !== undefined) return found;
  throw new UsageError(
    `BLACKSTART_CHROMIUM is ${named}; expected the path or name of an installed program`,
    { hint: 'Unset it to search for Chromium or install it automatically.' },
  );
}

function isProgram(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return statSync(path).isFile();
  } catch {
    return false;
  }
}

/** Starts Chromium for our own pages. Its sandbox is not available to root. */
export function launchChromium(executablePath: string): Promise<Browser> {
  return chromium.launch({ executablePath, chromiumSandbox: process.getuid?.() !== 0 });
}
