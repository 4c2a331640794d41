import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { parse } from 'yaml';
import { readScenarios } from '../../scenario/files/read-scenario.ts';
import { EXAMPLES } from './compose-examples.ts';
import { runInProcess } from './run-in-process.ts';

/** The `build` key of a service that runs one of the examples' images. */
export const built = (image: string): string =>
  `build: { context: ${EXAMPLES}/images/${image}, args: { BASE: "$BLACKSTART_BASE_IMAGE" } }`;

interface Written {
  readonly output: string;
  readonly text: string;
  /** What was found, without the sizes that the file proposes. */
  readonly topology: Readonly<Record<string, unknown>> & { readonly systems: object };
  /** The names of its scenarios. */
  readonly scenarios: readonly string[];
}

/** Runs `init` in a folder, and loads the file that it writes. */
export async function initIn(cwd: string, ...args: readonly string[]): Promise<Written> {
  const { status, stdout, stderr } = await runInProcess(['init', ...args], { cwd });
  expect(status, stdout + stderr).toBe(0);
  const path = join(cwd, 'blackstart.yaml');
  const text = readFileSync(path, 'utf8');
  const scenarios = readScenarios(path).map(({ name }) => name);
  const topology = parse(text.replaceAll(/^ +preloadMiB: .*$/gm, '')).topology.compose;
  return { output: stderr + stdout, text, scenarios, topology };
}

/** Leaves only the first power cut of the `blackout` that `init` has written, and no long watch. That saves 90 s. */
export function shortenBlackout(cwd: string): void {
  const path = join(cwd, 'blackstart.yaml');
  const slow = /^ +(timing: \{ watchMs|- \{ at: after recovery, .*target: all \}).*\n/gm;
  writeFileSync(path, readFileSync(path, 'utf8').replaceAll(slow, ''));
}
