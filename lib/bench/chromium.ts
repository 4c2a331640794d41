import { accessSync, constants, statSync } from 'node:fs';
import { delimiter, join, sep } from 'node:path';
import { type Browser, chromium } from 'playwright-core';
import { UsageError } from '../core/errors.ts';

/** Debian's Chromium without windows: it opens a page in less than half of the processor time. */
export const HEADLESS = 'chromium-headless-shell';

/** What a Chromium is called where it is installed. */
const names = [HEADLESS, 'chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable'];

/** Why a test of the report page was skipped, and the cure. */
export const NO_CHROMIUM = `no Chromium here; install one, or name it in BLACKSTART_CHROMIUM`;

/** Where a Chromium is on this host; undefined where there is none. One that is named must be there. */
export function findChromium({
  BLACKSTART_CHROMIUM: named,
  PATH = '',
}: NodeJS.ProcessEnv): string | undefined {
  // Empty: does without one, as on a host that has none.
  if (named === '') return undefined;
  const folders = PATH.split(delimiter).filter((folder) => folder !== '');
  const inPath = (all: readonly string[]) =>
    folders.flatMap((folder) => all.map((name) => join(folder, name)));
  if (named === undefined) return inPath(names).find(isProgram);
  const found = (named.includes(sep) ? [named] : inPath([named])).find(isProgram);
  if (found !== undefined) return found;
  throw new UsageError(
    `BLACKSTART_CHROMIUM is ${named}; expected the path or name of a program that is here`,
    { hint: 'Unset it: then a Chromium is looked for, or installed.' },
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

/** Starts it for pages of our own; root may not use its sandbox. */
export function launchChromium(executablePath: string): Promise<Browser> {
  return chromium.launch({ executablePath, chromiumSandbox: process.getuid?.() !== 0 });
}
