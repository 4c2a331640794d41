import { availableParallelism } from 'node:os';
import { defineConfig } from 'vitest/config';
import { TimedSequencer } from './suites/runner/sequencer.ts';
import { DOCKER_TESTS_ALONE, SUITES_ALONE } from './suites/runner/test-groups.ts';

/** Node runs the source directly, as it does for users. Under Vite, each use of an import costs a call. */
const native = { experimental: { viteModuleRunner: false, nodeLoader: false } };

const measured = {
  ...native,
  // Short GC pauses, as in lib/platforms/docker/host/real-time.ts. V8 refuses a growth factor of 1 at start-up.
  execArgv: [
    '--max-semi-space-size=2',
    '--no-compact',
    '--no-concurrent-marking',
    '--no-concurrent-sweeping',
    '--no-memory-reducer',
    '--heap-growing-percent=300',
    '--no-parallel-scavenge',
    '--no-concurrent-sparkplug',
  ],
  // Each file has a worker of its own; later workers reuse what the first ones compiled.
  setupFiles: 'lib/cli/compile-cache.js',
  testTimeout: 600_000,
  hookTimeout: 600_000,
};

/** Tests that each run a scenario. */
const scenarios = { ...measured, globalSetup: 'suites/runner/build-images.ts' };

// Projects run one after another, in the order of `groupOrder`.
export default defineConfig({
  test: {
    // What a test logs is printed only if it fails.
    silent: 'passed-only',
    sequence: { sequencer: TimedSequencer },
    coverage: {
      provider: 'v8',
      include: ['lib/**/*.ts'],
      exclude: ['**/*.test.ts', '**/testing/**'],
      reporter: ['text', 'json-summary'],
      reportsDirectory: 'coverage',
    },
    projects: [
      {
        test: {
          name: 'unit',
          ...native,
          include: ['lib/**/*.test.ts', 'suites/{advice,bench,runner}/**/*.test.ts'],
          exclude: ['docker', 'browser', 'page', 'smoke', 'vm', 'host'].map(
            (kind) => `lib/**/*.${kind}.test.ts`,
          ),
          testTimeout: 30_000,
          setupFiles: 'suites/runner/seed-properties.ts',
          // Files share their worker's modules, because loading takes longer than most tests. A test must undo its
          // changes to the process, and no module may keep state that another test could see.
          isolate: false,
          // One more worker than CPUs, because workers also wait. Vitest's default is one fewer.
          maxWorkers: availableParallelism() + 1,
          // Simulations allocate many short-lived objects.
          execArgv: ['--min-semi-space-size=32'],
          sequence: { groupOrder: 1 },
        },
      },
      {
        test: {
          // The report page in a real browser; skipped, with the reason, if there is none.
          name: 'browser',
          include: ['lib/**/*.browser.test.ts'],
          globalSetup: 'suites/bench/browser/ensure-chromium.ts',
          // A browser is slow on a busy machine.
          expect: { poll: { timeout: 15_000 } },
          maxWorkers: '100%',
          testTimeout: 60_000,
          hookTimeout: 60_000,
          sequence: { groupOrder: 2 },
        },
      },
      {
        test: {
          name: 'smoke',
          ...scenarios,
          globalSetup: [scenarios.globalSetup, 'suites/runner/prepare-compose.ts'],
          include: ['suites/smoke/*.test.ts', 'lib/**/*.smoke.test.ts'],
          maxWorkers: 2,
          sequence: { groupOrder: 3 },
        },
      },
      {
        test: {
          // Parts of the harness against Docker.
          name: 'engine',
          ...measured,
          include: ['lib/**/*.docker.test.ts'],
          exclude: [...DOCKER_TESTS_ALONE],
          maxWorkers: 2,
          sequence: { groupOrder: 4 },
        },
      },
      {
        test: {
          name: 'engine-alone',
          ...measured,
          include: [...DOCKER_TESTS_ALONE],
          fileParallelism: false,
          sequence: { groupOrder: 5 },
        },
      },
      {
        test: {
          // Pages of the manual whose commands are executed as written.
          name: 'pages',
          ...measured,
          include: ['lib/**/*.page.test.ts'],
          fileParallelism: false,
          maxConcurrency: 2,
          sequence: { groupOrder: 6 },
        },
      },
      {
        test: {
          name: 'suites',
          ...scenarios,
          include: ['suites/*/*.test.ts'],
          exclude: [...SUITES_ALONE, 'suites/{advice,bench,runner,smoke}/**'],
          maxWorkers: 2,
          sequence: { groupOrder: 7 },
        },
      },
      {
        test: {
          name: 'suites-alone',
          ...scenarios,
          include: [...SUITES_ALONE],
          fileParallelism: false,
          testTimeout: 900_000,
          sequence: { groupOrder: 8 },
        },
      },
    ],
  },
});
