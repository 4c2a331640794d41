import { availableParallelism } from 'node:os';
import { defineConfig } from 'vitest/config';

const CONTROL_PLANE = 'suites/control-plane.test.ts';
const OPENSTACK = 'suites/openstack*.test.ts';
const PACEMAKER_TOUR = 'suites/pacemaker-{models,pairs,services}.test.ts';
const NIGHT = 'suites/night-*.test.ts';
const CONTROLS = 'suites/controls-alone.test.ts';

/** Node runs the source, as it does for users: through Vite, each use of an import costs a call. */
const native = { experimental: { viteModuleRunner: false, nodeLoader: false } };

const measured = {
  ...native,
  // As the command line does: see lib/engine/punctuality.ts. At its start V8 takes no growth factor of 1.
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
  // Each file has a worker of its own: the source is compiled once for all (suites/npm-test/turns.ts).
  setupFiles: 'lib/cli/compile-cache.ts',
  testTimeout: 600_000,
  hookTimeout: 600_000,
};

/** On real containers: each begins when there is room for its cluster (suites/npm-test/desk.ts). */
const inTurn = {
  ...measured,
  globalSetup: 'suites/npm-test/turns.ts',
};

const claims = {
  ...inTurn,
  runner: 'suites/npm-test/claim-runner.ts',
  // A worker a suite, most of which wait for their turn.
  maxWorkers: 24,
  // Projects of different numbers of workers run one after another.
  sequence: { groupOrder: 1 },
};

export default defineConfig({
  test: {
    coverage: {
      provider: 'v8',
      include: ['lib/**/*.ts'],
      exclude: ['**/*.test.ts', 'lib/bench/**'],
      reporter: ['text', 'json-summary'],
      reportsDirectory: 'coverage',
    },
    projects: [
      {
        test: {
          name: 'unit',
          ...native,
          include: ['lib/**/*.test.ts', 'suites/{npm-test,advice}/*.test.ts'],
          exclude: ['docker', 'browser', 'page'].map((kind) => `lib/**/*.${kind}.test.ts`),
          testTimeout: 30_000,
          setupFiles: 'suites/npm-test/seed-properties.ts',
          // Files share what their worker has loaded, which takes longer than most tests: a test puts back what it
          // changes of the process, and no module keeps state that another test could see.
          isolate: false,
          // One more than there are processors, for the time that workers wait; by itself vitest takes one less.
          maxWorkers: availableParallelism() + 1,
          // Simulations make much garbage that dies young.
          execArgv: ['--min-semi-space-size=32'],
          // Projects of different numbers of workers run one after another.
          sequence: { groupOrder: 5 },
        },
      },
      {
        test: {
          // The report page in a real browser; skipped, and told so, where there is none.
          name: 'browser',
          include: ['lib/**/*.browser.test.ts'],
          globalSetup: 'lib/bench/ensure-chromium.ts',
          // A browser on a busy machine takes its time.
          expect: { poll: { timeout: 15_000 } },
          maxWorkers: '100%',
          sequence: { groupOrder: 4 },
          testTimeout: 60_000,
          hookTimeout: 60_000,
        },
      },
      {
        test: {
          // The parts against a real engine; what kills runs, or the engine, has it for itself.
          name: 'engine',
          ...inTurn,
          runner: 'suites/npm-test/file-runner.ts',
          include: ['lib/**/*.docker.test.ts'],
          // A worker a file: the desk chooses among all of them.
          maxWorkers: 32,
          sequence: { groupOrder: 2 },
        },
      },
      {
        test: {
          // Pages whose commands are executed as they stand there: not part of `npm test`.
          name: 'pages',
          ...measured,
          include: ['lib/**/*.page.test.ts'],
          fileParallelism: false,
          maxConcurrency: 2,
          sequence: { groupOrder: 3 },
        },
      },
      {
        test: {
          name: 'suites',
          ...claims,
          include: ['suites/*.test.ts'],
          exclude: [CONTROL_PLANE, CONTROLS, OPENSTACK, PACEMAKER_TOUR, NIGHT],
        },
      },
      { test: { name: 'control-plane', ...claims, include: [CONTROL_PLANE] } },
      // What Pacemaker does beyond its rows of the control matrix: not part of `npm test`.
      { test: { name: 'pacemaker-tour', ...claims, include: [PACEMAKER_TOUR] } },
      // Many blows, and long ones: not part of `npm test`.
      { test: { name: 'night', ...claims, include: [NIGHT] } },
      // Each claim has the whole machine for minutes: not part of `npm test`.
      { test: { name: 'openstack', ...claims, include: [OPENSTACK], testTimeout: 900_000 } },
      {
        test: {
          // Rows of the control matrix (docs/controls.md) that no suite holds.
          name: 'controls',
          ...claims,
          include: [CONTROLS],
        },
      },
    ],
  },
});
