import { availableParallelism } from 'node:os';
import { defineConfig } from 'vitest/config';

/** Suites that need the whole host. */
const ALONE = [
  'suites/{control-plane,keystone,openstack}/*.test.ts',
  // These clients collide on purpose. If a node waits for a CPU, they use up their attempts, and the load is never steady.
  'suites/galera/unlocked.test.ts',
];

/** Node runs the source, as it does for users: through Vite, each use of an import costs a call. */
const native = { experimental: { viteModuleRunner: false, nodeLoader: false } };

const measured = {
  ...native,
  // As the command line does: see lib/engine/host/real-time.ts. At its start V8 takes no growth factor of 1.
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
  setupFiles: 'lib/cli/compile-cache.ts',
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
          exclude: ['docker', 'browser', 'page'].map((kind) => `lib/**/*.${kind}.test.ts`),
          testTimeout: 30_000,
          setupFiles: 'suites/runner/seed-properties.ts',
          // Files share what their worker has loaded, which takes longer than most tests: a test puts back what it
          // changes of the process, and no module keeps state that another test could see.
          isolate: false,
          // One more than there are processors, for the time that workers wait; by itself vitest takes one less.
          maxWorkers: availableParallelism() + 1,
          // Simulations make much garbage that dies young.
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
          // A browser on a busy machine takes its time.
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
          include: ['suites/smoke/*.test.ts'],
          maxWorkers: 2,
          sequence: { groupOrder: 3 },
        },
      },
      {
        test: {
          // Parts of the harness against Docker. One file at a time: some kill runs, or Docker itself.
          name: 'engine',
          ...measured,
          include: ['lib/**/*.docker.test.ts'],
          fileParallelism: false,
          sequence: { groupOrder: 4 },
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
          sequence: { groupOrder: 5 },
        },
      },
      {
        test: {
          name: 'suites',
          ...scenarios,
          include: ['suites/*/*.test.ts'],
          exclude: [...ALONE, 'suites/{advice,bench,runner,smoke}/**'],
          maxWorkers: 2,
          sequence: { groupOrder: 6 },
        },
      },
      {
        test: {
          name: 'suites-alone',
          ...scenarios,
          include: ALONE,
          fileParallelism: false,
          testTimeout: 900_000,
          sequence: { groupOrder: 7 },
        },
      },
    ],
  },
});
