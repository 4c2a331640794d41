import { globSync } from 'node:fs';
import { packageFolder } from '../../lib/core/package-folder.ts';
import type { Selection } from './selection.ts';
import { BEFORE_RELEASE } from './test-groups.ts';

/** One command that `npm test` runs. */
export interface Step {
  readonly name: string;
  /** After this time the command counts as hung, and is stopped. */
  readonly minutes: number;
  readonly command: readonly [program: string, ...words: string[]];
  /** The name of its results file, if it runs tests. */
  readonly results?: string;
}

const CHECKS: readonly Step[] = [
  { name: 'format and lint', minutes: 5, command: ['biome', 'check', '.'] },
  { name: 'types', minutes: 5, command: ['tsc'] },
  {
    name: 'types of the report page',
    minutes: 5,
    command: ['tsc', '-p', 'lib/report/html/client'],
  },
];

const ALL_IMAGES: Step = {
  name: 'images of all systems',
  minutes: 40,
  command: ['node', 'bin/blackstart.js', 'prepare'],
};

/** The steps for a selection, cheapest first. Only the first shard runs lint and types. */
export function stepsFor(selection: Selection): readonly Step[] {
  if (selection.kind === 'quick') return [...CHECKS, unitTests([]), smokeSuite()];
  const { shard } = selection;
  // A shard may leave a step without files. If no test runs at all, `closing` fails the run.
  const part =
    shard === undefined ? [] : [`--shard=${shard.index}/${shard.count}`, '--passWithNoTests'];
  if (selection.kind === 'files') return [selectedTests([...part, ...selection.files])];
  const checks = shard === undefined || shard.index === 1 ? CHECKS : [];
  return [...checks, unitTests(part), ALL_IMAGES, otherTests(part)];
}

const unitTests = (args: readonly string[]): Step => ({
  name: 'unit tests',
  minutes: 15,
  command: vitest('--project=unit', '--reporter=default', ...args),
  results: 'unit',
});

const smokeSuite = (): Step => ({
  name: 'smoke suite on real containers',
  minutes: 45,
  command: vitest('--project=smoke', '--reporter=verbose'),
  results: 'smoke',
});

/** One call for all other projects, so that a shard is a part of their files taken together. */
const otherTests = (args: readonly string[]): Step => ({
  name: 'tests in a browser and on real containers',
  minutes: 24 * 60,
  command: vitest('--project=!unit', '--reporter=verbose', ...args, ...nightlyFiles()),
  results: 'other',
});

/** Listed, because vitest ignores `--exclude` in a project that has exclusions of its own. */
const nightlyFiles = (): readonly string[] =>
  globSync(['lib/**/*.{browser,docker,page,smoke}.test.ts', 'suites/*/*.test.ts'], {
    cwd: packageFolder,
    exclude: BEFORE_RELEASE,
  });

const selectedTests = (args: readonly string[]): Step => ({
  name: 'selected tests',
  minutes: 24 * 60,
  command: vitest('--reporter=verbose', ...args),
  results: 'selected',
});

const vitest = (...args: readonly string[]): Step['command'] => [
  'vitest',
  'run',
  '--reporter=./suites/runner/results-reporter.ts',
  ...args,
];
