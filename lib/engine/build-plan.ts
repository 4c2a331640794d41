import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';

/** An image that is not there yet, and how long it took to build on the machine of its developers. */
export interface PlannedBuild {
  readonly name: string;
  readonly usualSeconds: number;
}

const secondsByName = z.record(z.string(), z.number().positive());

/** For an image that nobody has measured. */
const UNMEASURED = 15;

/** The longest first: whatever is begun last should be short. */
export function planBuilds(folder: string, names: readonly string[]): readonly PlannedBuild[] {
  const file = join(folder, 'build-seconds.json');
  const usual = existsSync(file) ? secondsByName.parse(JSON.parse(readFileSync(file, 'utf8'))) : {};
  return names
    .map((name) => ({ name, usualSeconds: usual[name] ?? UNMEASURED }))
    .toSorted((one, other) => other.usualSeconds - one.usualSeconds);
}

export interface BuildsSoFar {
  readonly done: readonly (PlannedBuild & { readonly tookSeconds: number })[];
  readonly running: readonly (PlannedBuild & { readonly forSeconds: number })[];
  readonly waiting: readonly PlannedBuild[];
  /** How many are built at a time. Fewer run just after one has ended. */
  readonly sideBySide: number;
}

/** How long it still takes, as fast as this machine was so far; undefined before it has built one. */
export function secondsLeft(soFar: BuildsSoFar): number | undefined {
  const { done, running, waiting, sideBySide } = soFar;
  if (done.length === 0) return undefined;
  const slowness = total(done, 'tookSeconds') / total(done, 'usualSeconds');
  const left = [
    ...running.map(({ usualSeconds, forSeconds }) =>
      Math.max(0, usualSeconds * slowness - forSeconds),
    ),
    ...waiting.map(({ usualSeconds }) => usualSeconds * slowness),
  ];
  return Math.max(0, ...left, left.reduce((sum, seconds) => sum + seconds, 0) / sideBySide);
}

const total = <Key extends string>(builds: readonly Record<Key, number>[], key: Key): number =>
  builds.reduce((sum, build) => sum + build[key], 0);
